title: Repair a node whose services all run
items: [cka/repair-nodes]
lesson: kubelet
minutes: 7
cluster: { kubernetes: "1.37" }
values:
  node: [node-1, node-2]
  wrong: [6444, 6553, 8443]
start: |
  ssh <node> 'sed -i s/:6443/:<wrong>/ /etc/kubernetes/kubelet.conf; systemctl restart kubelet'
  sleep 60
text: |
  The node `<node>` is `NotReady`, although its machine is up.

  1. Write the full path of the file with the mistake to `/opt/answers/file.txt`.
  2. Repair the node.

  `ssh NODE` opens a shell on a node.
goals:
  - title: The answer names the file
    points: 1
    file: /opt/answers/file.txt
    is: /etc/kubernetes/kubelet.conf
  - title: The node is Ready
    points: 4
    object: node/<node>
    condition: Ready
solution: |
  # The kubelet runs, but its connections to port <wrong> are refused. The API server listens on 6443.
  ssh <node> sudo journalctl -u kubelet -n 5
  echo /etc/kubernetes/kubelet.conf > /opt/answers/file.txt
  ssh <node> sudo vi /etc/kubernetes/kubelet.conf <<'DIFF'
  -server: https://10.0.0.10:<wrong>
  +server: https://10.0.0.10:6443
  DIFF
  ssh <node> sudo systemctl restart kubelet
explanation: |
  The kubelet ran, but its kubeconfig named the wrong port of the API server. The journal shows the refused connections.
