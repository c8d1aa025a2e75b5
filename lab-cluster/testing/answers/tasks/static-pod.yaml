right:
  - |
    kubectl run <app> -n <namespace> --image=nginx:1.27 --dry-run=client -o yaml | sed 's/resources: {}/resources: { requests: { cpu: 0.02 } }/' |
      ssh <node> sudo tee /etc/kubernetes/manifests/<app>.yaml
    ssh <peer> sudo grep staticPodPath /var/lib/kubelet/config.yaml
    ssh <peer> sudo mv <folder>/<word>.yaml /root/
wrong:
  - replace: rm <folder>/<word>.yaml
    with: mv <folder>/<word>.yaml <folder>/old.bak
