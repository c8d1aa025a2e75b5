right:
  - |
    ssh <node> 'd=/etc/systemd/system/kubelet.service.d
      mkdir -p $d
      sed -E "s,^ExecStart=/[^ ]+,ExecStart=/usr/bin/kubelet," /usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf > $d/20-path.conf
      systemctl daemon-reload
      systemctl restart kubelet'
    kubectl patch node <node> -p '{"spec":{"unschedulable":false}}'
  - |
    ssh <node> 'sudo mkdir -p $(dirname <path>) && sudo ln -s /usr/bin/kubelet <path> && sudo systemctl restart kubelet'
    kubectl uncordon <node>
wrong:
  - |
    ssh <node> 'd=/run/systemd/system/kubelet.service.d
      mkdir -p $d
      sed -E "s,^ExecStart=/[^ ]+,ExecStart=/usr/bin/kubelet," /usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf > $d/20-path.conf
      systemctl daemon-reload
      systemctl restart kubelet'
    kubectl patch node <node> -p '{"spec":{"unschedulable":false}}'
harmless:
  "which: drop": This command only helps to find the answer.
