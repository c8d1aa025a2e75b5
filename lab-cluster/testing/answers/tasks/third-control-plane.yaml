right:
  - |
    kubectl -n kube-system get pods -l component=etcd -o wide
    echo <broken> > /opt/answers/node.txt
    ssh <broken> sudo cp /root/etcd.yaml /etc/kubernetes/manifests/member.yaml
    ssh <broken> sudo systemctl restart kubelet
    sleep 60
    kubectl -n kube-system get lease kube-scheduler -o jsonpath='{.spec.holderIdentity}' | cut -d_ -f1 > /opt/answers/leader.txt
