title: Repair a node, and change its capacity
items: [cka/repair-nodes]
lesson: kubelet
minutes: 7
cluster: { kubernetes: latest }
values:
  node: [node-1, node-2]
  pods: 40..90
  fault:
    - { right: pki/ca.crt, wrong: pki/CA.crt }
    - { right: kubelet.config.k8s.io/v1beta1, wrong: kubelet.config.k8s.io/v2 }
start: |
  ssh <node> sed -i s,<fault.right>,<fault.wrong>, /var/lib/kubelet/config.yaml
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
  ssh <node> sudo journalctl -u kubelet -n 5
  ssh <node> sudo sed -i s,<fault.wrong>,<fault.right>, /var/lib/kubelet/config.yaml
  echo 'maxPods: <pods>' | ssh <node> sudo tee -a /var/lib/kubelet/config.yaml
  ssh <node> sudo systemctl restart kubelet
explanation: |
  The kubelet's configuration had `<fault.wrong>`. The journal names what the kubelet cannot use, and a healthy node has the right value.
