right:
  - |
    ssh <node> <<'END'
    sudo apt-get install -y /opt/cri-dockerd.deb
    sudo systemctl enable cri-docker.service
    sudo systemctl start cri-docker.service
    sudo sysctl -w net.ipv4.ip_forward=1 net.bridge.bridge-nf-call-iptables=1 net.netfilter.nf_conntrack_max=<connections> | sudo tee -a /etc/sysctl.conf
    END
wrong:
  - replace: enable --now
    with: start
  - append: ssh <node> 'echo net.ipv4.ip_forward=0 > /etc/sysctl.d/later.conf'
