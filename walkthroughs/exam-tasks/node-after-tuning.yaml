title: Repair a node, and change its capacity
items: [cka/repair-nodes]
lesson: kubelet
minutes: 7
cluster: { kubernetes: "1.37" }
values:
  node: [node-1, node-2]
  pods: 40..90
  fault:
    - { right: "clientCAFile: /etc/kubernetes/pki/ca.crt", wrong: "clientCAFile: /etc/kubernetes/pki/CA.crt" }
    - { right: "apiVersion: kubelet.config.k8s.io/v1beta1", wrong: "apiVersion: kubelet.config.k8s.io/v2" }
start: |
  ssh <node> "sed -i 's,<fault.right>,<fault.wrong>,' /var/lib/kubelet/config.yaml"
  ssh <node> systemctl restart kubelet || true
  sleep 60
text: |
  A colleague began to tune `<node>`, which is now `NotReady`.

  1. Make the node `Ready` again.
  2. Finish the job: the node must run at most `<pods>` pods.

  `ssh NODE` opens a shell on a node.
goals:
  - title: The node is Ready
    points: 3
    object: node/<node>
    condition: Ready
  - title: It has room for <pods> pods
    points: 2
    object: node/<node>
    has: { status: { capacity: { pods: <pods> } } }
solution: |
  # The journal names the setting that the kubelet cannot use.
  ssh <node> sudo journalctl -u kubelet -n 5
  ssh <node> sudo vi /var/lib/kubelet/config.yaml <<'DIFF'
  -<fault.wrong>
  +<fault.right>
  @@
  +maxPods: <pods>
  DIFF
  ssh <node> sudo systemctl restart kubelet
explanation: |
  The kubelet's configuration had `<fault.wrong>`. The journal names what the kubelet cannot use, and a healthy node has the right value.
