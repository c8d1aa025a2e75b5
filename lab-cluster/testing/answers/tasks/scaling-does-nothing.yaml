right:
  - |
    echo /etc/kubernetes/manifests/kube-controller-manager.yaml > /opt/answers/file.txt
    ssh control-plane sudo kubeadm init phase control-plane controller-manager --pod-network-cidr=10.244.0.0/16 --service-cidr=10.96.0.0/16
wrong:
  - |
    echo /etc/kubernetes/manifests/kube-controller-manager.yaml > /opt/answers/file.txt
    ssh control-plane "sed -i 's/manger/manager/; s/sa.pem/sa.key/; /--controllers=/d' /etc/kubernetes/manifests/kube-controller-manager.yaml"
    sleep 60
