4:
  right:
    - kubelab component etcd-1 start; sleep 8; kubectl get cm -o name
    - kubelab component etcd-1 start; sleep 8; kubectl get cm -o json
    - kubelab component etcd-1 start; sleep 8; kubectl get cm today
