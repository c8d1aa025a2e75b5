right:
  - |
    etcdctl member remove $(etcdctl member list | grep etcd-2 | cut -d, -f1)
    etcdctl member add etcd-3 --learner --peer-urls=https://etcd-3:2380
    sleep 15
    etcdctl member promote $(etcdctl member list | grep etcd-3 | cut -d, -f1)
wrong:
  - |
    etcdctl member remove $(etcdctl member list | grep etcd-2 | cut -d, -f1)
    etcdctl member add etcd-3 --learner --peer-urls=https://etcd-3:2380
harmless:
  "etcdctl: drop": This command only finds the fault.
  "etcdctl: drop --cluster": This command only finds the fault.
