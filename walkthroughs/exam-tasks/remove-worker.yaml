title: Take a worker out of a cluster
items: [cka/lifecycle]
lesson: kubeadm
minutes: 6
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  node: [node-1, node-2]
  peer: [node-1, node-2]
start: |
  kubectl create namespace <namespace>
  kubectl -n <namespace> create deployment <app> --image=nginx:1.27 --replicas=4
text: |
  The machine `<node>` is to be used for something else. `ssh <node>` opens a shell there.

  1. Move its pods away. The Deployment `<app>` in the namespace `<namespace>` must end with all 4 pods ready.
  2. Remove what kubeadm has set up on the machine, including its credentials.
  3. Remove the node from the cluster.
goals:
  - title: The machine has no credentials or settings of the cluster
    points: 2
    run: |
      ssh -n <node> 'sudo ls /etc/kubernetes/kubelet.conf /etc/kubernetes/pki/ca.crt /var/lib/kubelet/config.yaml /var/lib/kubelet/pki/kubelet-client*; true'
    about: the files of kubeadm that are left on <node>
    is: ""
  - title: The node is gone, and the application runs
    points: 3
    all:
      - { object: node/<node>, count: 0 }
      - { object: pods, namespace: <namespace>, has: { spec: { nodeName: <peer> } }, condition: Ready, count: 4 }
      - run: |
          # Events expire after an hour. Without those of the start, the drain cannot be judged.
          kubectl -n <namespace> get events -o jsonpath='{range .items[?(@.source.host=="<node>")]}{.reason}{"\n"}{end}' > /tmp/reasons
          grep -q Killing /tmp/reasons || ! grep -q Started /tmp/reasons
        about: how the pods on <node> ended
        wanted: a drain before the reset
        failed: The pods on <node> were lost with the node, not moved away. Drain the node first.
solution: |
  kubectl drain <node> --ignore-daemonsets
  ssh <node> sudo kubeadm reset -f
  kubectl delete node <node>
explanation: |
  `kubeadm reset` cleans only the machine, and `kubectl delete node` only the API. A kubelet that keeps its credentials registers
  again at its next start.
