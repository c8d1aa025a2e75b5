right:
  - |
    echo <node> > /opt/answers/node.txt
    ssh <node> 'sudo kubeadm upgrade node phase kubelet-config && sudo systemctl restart kubelet'
    kubectl -n <namespace> delete pods --field-selector spec.nodeName=<node>
