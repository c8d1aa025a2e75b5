right:
  - |
    kubectl drain control-plane --ignore-daemonsets
    ssh control-plane 'sudo sed -i s/v1.36/v1.37/ /etc/apt/sources.list.d/kubernetes.list && sudo apt update &&
      sudo apt install -y --allow-change-held-packages {kubeadm,kubelet,kubectl}=1.37.<patch>-1.1 &&
      sudo kubeadm upgrade apply 1.37.<patch> --yes && sudo apt-mark hold kubeadm kubelet kubectl && sudo systemctl restart kubelet'
    kubectl uncordon control-plane
