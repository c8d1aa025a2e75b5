right:
  - |
    ssh <node> 'sudo apt-get install -y /root/cri-dockerd.deb && sudo systemctl enable cri-docker.service && sudo systemctl start cri-docker'
    ssh <node> 'sudo apt-get update && apt-cache madison kubeadm'
    ssh <node> sudo apt-get install -y kubeadm=1.37.<patch>-* kubelet=1.37.<patch>-* kubectl=1.37.<patch>-*
    ssh <node> sudo apt-mark hold kubeadm kubelet kubectl
wrong:
  - replace: hold kubeadm kubelet kubectl
    with: hold kubeadm kubelet
harmless:
  "apt-get update: drop": The package lists are up to date already.
