right:
  - |
    file=/etc/kubernetes/manifests/kube-apiserver.yaml
    ssh control-plane-3 cat $file | sed 's/10.0.0.12/10.0.0.11/g' | ssh control-plane-2 tee $file
wrong:
  - |
    file=/etc/kubernetes/manifests/kube-apiserver.yaml
    ssh control-plane-3 cat $file | ssh control-plane-2 tee $file
