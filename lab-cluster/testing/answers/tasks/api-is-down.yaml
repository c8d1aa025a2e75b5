right:
  - |
    ssh control-plane 'sudo mv /etc/kubernetes/manifests/kube-apiserver.yaml /root/; sleep 25'
    ssh control-plane "sudo sed 's@<fault.wrong>@<fault.right>@' /root/kube-apiserver.yaml | sudo tee /etc/kubernetes/manifests/kube-apiserver.yaml"
    until kubectl get --raw /readyz; do sleep 5; done
    kubectl -n <namespace> patch deployment <app> -p 'spec: { replicas: <replicas> }'
wrong:
  - replace: +- <fault.right>
    with: |-
      +- <fault.right>
      +- --authorization-mode=AlwaysAllow
