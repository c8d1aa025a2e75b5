right:
  - |
    ssh <node> <<'END'
    printf 'overlay\nbr_netfilter\n' | sudo tee -a /etc/modules
    sudo modprobe -a overlay br_netfilter
    sudo tee -a /etc/sysctl.conf <<FILE
    net.ipv4.ip_forward=1
    net.bridge.bridge-nf-call-iptables=1
    fs.inotify.max_user_watches=<connections>
    FILE
    sudo sysctl -p
    sudo systemctl enable kubelet
    END
wrong:
  - replace: |-
      overlay
      +br
    with: overlay br
