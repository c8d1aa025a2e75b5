right:
  - |
    echo /etc/kubernetes/kubelet.conf > /opt/answers/file.txt
    ssh <node> sudo kubeadm reset -f
    kubectl delete node <node>
    ssh <node> sudo $(ssh control-plane sudo kubeadm token create --print-join-command)
