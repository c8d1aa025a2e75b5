right:
  - |
    join=$(ssh control-plane sudo kubeadm token create --ttl 120m --description <word> --print-join-command)
    ssh <node> sudo $join
    kubectl label node <node> kubernetes.io/role=<colour>
