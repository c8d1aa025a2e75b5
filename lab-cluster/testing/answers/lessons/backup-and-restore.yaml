5:
  right:
    - ssh control-plane sed -i s,/var/lib/etcd,/var/lib/restored/, /etc/kubernetes/manifests/etcd.yaml
