right:
  - ssh node-2 'sed -i /maxPods/d /var/lib/kubelet/config.yaml; echo KUBELET_EXTRA_ARGS=--max-pods=50 > /etc/default/kubelet; systemctl restart kubelet'
wrong:
  - replace: "+maxPods: 50\n"
    with: ""
harmless:
  "systemctl restart: drop": systemd restarts the failing kubelet every 10 s.
