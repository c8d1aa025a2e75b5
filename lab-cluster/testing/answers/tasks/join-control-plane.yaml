right:
  - |
    first=$(kubectl get nodes -l node-role.kubernetes.io/control-plane -o jsonpath='{.items[0].metadata.name}')
    key=$(ssh $first sudo kubeadm init phase upload-certs --upload-certs | tail -1)
    join=$(ssh $first sudo kubeadm token create --print-join-command)
    ssh <new> sudo $join --control-plane --certificate-key $key
    echo $join | awk '{ print $3 }' > /opt/answers/endpoint.txt
harmless:
  "first: drop -l": The first node by name is a control-plane node anyway.
