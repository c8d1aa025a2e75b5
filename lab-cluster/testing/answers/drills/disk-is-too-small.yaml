right:
  - |
    kubectl get sc archive -o json | jq '.allowVolumeExpansion = true' | kubectl replace --force -f -
    kubectl patch pvc uploads -p 'spec: {resources: {requests: {storage: 5120Mi}}}'
wrong:
  - replace: "5Gi"
    with: "5G"
