right:
  - |
    ssh <node> 'sudo mkdir -p $(dirname <path>) && sudo ln -s /usr/bin/kubelet <path> && sudo systemctl restart kubelet'
    kubectl uncordon <node>
harmless:
  "which: drop": This command only helps to find the answer.
