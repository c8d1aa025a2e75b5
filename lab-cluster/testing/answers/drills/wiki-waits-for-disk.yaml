right:
  - |
    kubectl get sc standard -o json | jq '.metadata = {name: "fast-ssd"}' | kubectl create -f -
  - |
    sed '/fast-ssd/d; s/wiki/pages/' claim.yaml | kubectl apply -f -
    kubectl patch deploy wiki -p 'spec: {template: {spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: pages}}]}}}'
wrong:
  - replace: "kubectl get storageclasses"
    with: "kubectl patch deploy wiki -p 'spec: {template: {spec: {containers: [{name: wiki, volumeMounts: null}]}}}'"
