right:
  - |
    kubectl -n kube-system get pods -l component=kube-scheduler -o name > /opt/answers/pod.txt
    ssh control-plane sudo kubeadm init phase control-plane scheduler
    kubectl -n <namespace> rollout restart deployment/<app>
