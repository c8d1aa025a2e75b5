right:
  - |
    ssh control-plane sudo cat /var/lib/kubelet/config.yaml | ssh <node> sudo tee /var/lib/kubelet/config.yaml
    ssh <node> 'echo KUBELET_EXTRA_ARGS=--max-pods=<pods> | sudo tee /etc/default/kubelet; sudo systemctl restart kubelet'
harmless:
  "systemctl restart: drop": systemd restarts a failed kubelet by itself.
