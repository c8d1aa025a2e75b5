title: Bring a node back, so that it also survives a reboot
items: [cka/repair-nodes]
lesson: kubelet
minutes: 5
cluster: { kubernetes: "1.37" }
values:
  node: [node-1, node-2]
start: |
  ssh <node> systemctl disable --now kubelet
  sleep 60
text: |
  A worker is `NotReady` since its machine was restarted.

  1. Write the name of the node to `/opt/answers/node.txt`.
  2. Make it `Ready`. It must also come back by itself after the next restart.

  `ssh NODE` opens a shell on a node.
goals:
  - title: The file names the node
    points: 1
    file: /opt/answers/node.txt
    is: <node>
    ignore: ^node/
  - title: The node is Ready
    points: 3
    object: node/<node>
    condition: Ready
  - title: Its kubelet starts with the machine
    points: 2
    unit: kubelet
    node: <node>
    enabled: true
solution: |
  kubectl get nodes
  echo <node> > /opt/answers/node.txt
  # The kubelet is inactive and disabled.
  ssh <node> systemctl status kubelet || true
  ssh <node> sudo systemctl enable --now kubelet
explanation: |
  `systemctl status kubelet` showed the unit as inactive and disabled. `start` helps until the next boot; `enable` makes it last.
