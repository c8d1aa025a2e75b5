right:
  - |
    etcdctl compact $(etcdctl del /reports --prefix -w json | jq .header.revision)
    etcdctl defrag --cluster
    etcdctl alarm disarm
    kubectl create cm release --from-literal=version=1
wrong:
  - |
    etcdctl alarm disarm
    kubectl create configmap release
harmless:
  "etcdctl: drop": This command only finds the fault.
