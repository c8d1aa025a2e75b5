right:
  - |
    echo kube-proxy > /opt/answers/workload.txt
    kubectl -n kube-system rollout undo daemonset/kube-proxy
