right:
  - |
    echo /etc/kubernetes/manifests/etcd.yaml > /opt/answers/file.txt
    ssh control-plane 'sudo mv /etc/kubernetes/manifests/etcd.yaml /root/; sleep 25'
    ssh control-plane "sudo sed 's@<fault.wrong>@<fault.right>@' /root/etcd.yaml | sudo tee /etc/kubernetes/manifests/etcd.yaml"
    until kubectl get --raw /readyz; do sleep 5; done
harmless:
  "vi: change line": The mistake is in the name of the flag, and etcd works with any snapshot count.
