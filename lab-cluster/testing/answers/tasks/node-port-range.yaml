right:
  - |
    ssh control-plane "sudo sed -i 's/^    - kube-apiserver$/&\n    - --service-node-port-range\n    - 20000-32767/' \
      /etc/kubernetes/manifests/kube-apiserver.yaml"
    until kubectl -n <namespace> create service nodeport <app> --tcp=80:5678 --node-port=<nodePort>; do sleep 5; done
