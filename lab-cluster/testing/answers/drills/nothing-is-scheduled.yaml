right:
  - ssh control-plane kubeadm init phase control-plane scheduler
wrong:
  - ssh control-plane cp /etc/kubernetes/kube-scheduler.yaml /etc/kubernetes/manifests/.kube-scheduler.yaml
