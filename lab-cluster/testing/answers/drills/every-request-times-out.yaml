right:
  - |
    kubelab machine etcd-1 on
    sleep 15
    etcdctl member remove $(etcdctl member list | grep etcd-2 | cut -d, -f1)
    sleep 10
    etcdctl member add etcd-3 --peer-urls=https://etcd-3:2380
