right:
  - |
    ssh <node> "sudo swapoff /swapfile && sudo rm /swapfile && sudo sed -i '/swap/s/^/# /' /etc/fstab"
wrong:
  - |
    ssh <node> 'swapoff -a; systemctl restart kubelet'
harmless:
  "systemctl restart: drop": systemd restarts a failed kubelet by itself.
