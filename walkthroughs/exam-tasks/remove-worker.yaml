title: Take a worker out of a cluster
items: [cka/lifecycle]
lesson: kubeadm
minutes: 6
cluster: { kubernetes: latest }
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
  - title: The machine has no credentials
    points: 2
    run: ssh -n <node> 'test ! -e /etc/kubernetes/kubelet.conf && test ! -e /var/lib/kubelet/pki/kubelet-client-current.pem'
  - title: The node is gone, and the application runs
    points: 3
    all:
      - { object: node/<node>, count: 0 }
      - object: pods
        namespace: <namespace>
        has: { spec: { nodeName: <peer> } }
        condition: Ready
        count: 4
solution: |
  kubectl drain <node> --ignore-daemonsets
  ssh <node> sudo kubeadm reset -f
  kubectl delete node <node>
explanation: |
  `kubeadm reset` cleans only the machine, and `kubectl delete node` only the API. A kubelet that keeps its credentials registers
  again at its next start.
