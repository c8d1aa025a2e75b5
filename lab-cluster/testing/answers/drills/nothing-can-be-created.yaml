right:
  - |
    etcdctl compact $(etcdctl del /reports --prefix -w json | jq .header.revision)
    etcdctl defrag --cluster
    etcdctl alarm disarm
    kubectl create cm release --from-literal=version=1
