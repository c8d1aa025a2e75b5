right:
  - |
    ssh <node> 'sudo systemctl enable containerd; sudo systemctl restart containerd kubelet'
    ssh <peer> 'sudo rmdir /etc/cni/net.d; sudo mv /root/old-config /etc/cni/net.d'
wrong:
  - replace: enable --now
    with: start
