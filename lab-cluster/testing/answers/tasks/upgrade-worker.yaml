right:
  - |
    kubectl get nodes
    ssh <node> sudo sed -i s/v1.36/v1.37/ /etc/apt/sources.list.d/kubernetes.list
    ssh <node> 'sudo apt-get update && sudo apt-mark unhold kubeadm kubelet &&
      sudo apt-get install -y kubeadm=1.37.<patch>-1.1 && sudo kubeadm upgrade node'
    kubectl cordon <node>
    kubectl -n <namespace> delete pods --field-selector spec.nodeName=<node>
    ssh <node> 'sudo apt-get install -y kubelet=1.37.<patch>-1.1 && sudo apt-mark hold kubeadm kubelet &&
      sudo systemctl daemon-reload && sudo systemctl restart kubelet'
    kubectl uncordon <node>
    kubectl -n <namespace> rollout restart deployment/<app>
wrong:
  - replace: " && sudo kubeadm upgrade node"
    with: ""
