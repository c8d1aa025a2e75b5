right:
  - |
    kubelab fault repair shift-clock control-plane
    sleep 60
    ssh control-plane kubectl get nodes -o name
harmless:
  "date: drop": This command only finds the fault.
  "date: drop (2)": This command only finds the fault.
