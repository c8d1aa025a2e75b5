right:
  - |
    kubectl cordon node-2
    ssh node-2 systemctl enable --now kubelet
    kubectl uncordon node-2
wrong:
  - |
    kubectl cordon node-2
    ssh node-2 systemctl start kubelet
