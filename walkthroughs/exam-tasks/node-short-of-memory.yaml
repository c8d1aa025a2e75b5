title: Repair a node after a colleague gave it more memory
items: [cka/repair-nodes, cka/prepare-machines]
lesson: kubelet
minutes: 6
cluster: { kubernetes: "1.37" }
values:
  node: [node-1, node-2]
start: |
  ssh <node> 'fallocate -l 1M /swapfile; chmod 600 /swapfile; mkswap /swapfile; swapon /swapfile
    echo "/swapfile none swap sw 0 0" >> /etc/fstab; systemctl restart kubelet' || true
  sleep 60
text: |
  A colleague wanted to give `<node>` more memory. Since then it is `NotReady`.

  Undo that change, so that the node is `Ready` now and after a reboot. Do not change the kubelet's settings.
  `ssh NODE` opens a shell on a node.
goals:
  - title: The node is Ready without swap
    points: 3
    all:
      - { object: node/<node>, condition: Ready }
      - { file: /proc/swaps, node: <node>, lacks: swapfile }
  - title: Swap stays off after a reboot
    points: 2
    not: { file: /etc/fstab, node: <node>, matches: '^\s*[^#\s]\S*\s+\S+\s+swap\s' }
    wanted: no active line for swap
  - title: The kubelet's settings are unchanged
    points: 0
    run: |
      ssh -n <node> 'sudo cat /var/lib/kubelet/config.yaml /var/lib/kubelet/kubeadm-flags.env /etc/default/kubelet; systemctl cat kubelet'
    about: the kubelet's settings on <node>
    lacks: ["failSwapOn: false", fail-swap-on=false]
solution: |
  # The kubelet refuses to run with swap.
  ssh <node> sudo journalctl -u kubelet -n 5
  ssh <node> sudo swapoff -a
  # This line would switch swap on again at the next boot.
  ssh <node> sudo vi /etc/fstab <<'DIFF'
  -/swapfile none swap sw 0 0
  DIFF
  ssh <node> sudo systemctl restart kubelet
explanation: |
  By default, the kubelet does not start on a machine with swap. `swapoff` lasts until the next boot, which reads `/etc/fstab`.
