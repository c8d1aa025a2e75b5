right:
  - kubectl rollout undo daemonset kube-proxy -n kube-system
wrong:
  - kubectl label nodes --all kubernetes.io/os=windows --overwrite
