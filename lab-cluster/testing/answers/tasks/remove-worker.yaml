right:
  - |
    kubectl cordon <node>
    kubectl -n <namespace> rollout restart deployment/<app>
    kubectl -n <namespace> rollout status deployment/<app>
    kubectl delete node <node>
    echo y | ssh <node> sudo kubeadm reset
