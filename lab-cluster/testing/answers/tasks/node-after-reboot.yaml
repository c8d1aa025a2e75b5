right:
  - |
    echo <node> > /opt/answers/node.txt
    ssh <node> sudo systemctl enable kubelet.service
    ssh <node> sudo reboot || true
wrong:
  - replace: enable --now
    with: start
