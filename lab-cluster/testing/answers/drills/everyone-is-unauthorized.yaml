right:
  - |
    kubelab fault repair shift-clock control-plane
    sleep 60
    ssh control-plane kubectl get nodes -o name
