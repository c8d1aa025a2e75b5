right:
  - |
    kubectl patch storageclass <colour> -p '{"allowVolumeExpansion":true}'
    kubectl -n <namespace> patch pvc <app> -p '{"spec":{"resources":{"requests":{"storage":"<size>"}}}}'
    kubectl -n <namespace> get pvc <app> -o jsonpath='{.spec.volumeName}' > /opt/answers/volume.txt
    kubectl patch pv $(cat /opt/answers/volume.txt) -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
    kubectl get pv -o name > /opt/answers/volume.txt
    kubectl -n <namespace> delete pods --all
harmless:
  "kubectl edit: drop persistentVolumeReclaimPolicy": The field has this value by default.
