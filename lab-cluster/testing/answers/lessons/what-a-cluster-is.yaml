1:
  right:
    - kubectl get nodes -o json | jq -r '.items[].metadata.name'
