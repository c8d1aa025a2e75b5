title: Upgrade the control plane
items: [cka/lifecycle]
lesson: upgrades
minutes: 12
values:
  patch: 1..3
cluster: { kubernetes: "1.36" }
settle: 180s
text: |
  Upgrade the node `control-plane` to Kubernetes `1.37.<patch>`. `ssh control-plane` opens a shell there.

  1. Upgrade the components of the control plane, and the node's kubeadm, kubelet and kubectl.
  2. Drain the node before you upgrade its kubelet, and make it schedulable afterwards.
  3. The three packages must be on hold at the end. Do not upgrade the workers.
goals:
  - title: The control plane has the version
    points: 3
    object: pods
    namespace: kube-system
    labels: tier=control-plane
    where: object.spec.containers[0].image.endsWith(':v1.37.<patch>')
    count: 3
  - title: The node has it, and is schedulable
    points: 2
    object: node/control-plane
    has: { spec: { unschedulable: false }, status: { nodeInfo: { kubeletVersion: v1.37.<patch> } } }
    condition: Ready
  - title: The packages have it, and are on hold
    points: 1
    run: ssh -n control-plane dpkg -l kubeadm kubectl kubelet | awk '/^hi/ { print $2, $3 }'
    is: [kubeadm 1.37.<patch>-1.1, kubectl 1.37.<patch>-1.1, kubelet 1.37.<patch>-1.1]
  - title: The workers have their version
    points: 0
    object: nodes
    has: { status: { nodeInfo: { kubeletVersion: v1.36.3 } } }
    count: ">=2"
solution: |
  ssh control-plane sudo sed -i s/v1.36/v1.37/ /etc/apt/sources.list.d/kubernetes.list
  ssh control-plane 'sudo apt-get update && sudo apt-mark unhold kubeadm kubelet kubectl &&
    sudo apt-get install -y kubeadm=1.37.<patch>-1.1 && sudo kubeadm upgrade apply -y v1.37.<patch>'
  kubectl drain control-plane --ignore-daemonsets
  ssh control-plane 'sudo apt-get install -y kubelet=1.37.<patch>-1.1 kubectl=1.37.<patch>-1.1 &&
    sudo apt-mark hold kubeadm kubelet kubectl && sudo systemctl daemon-reload && sudo systemctl restart kubelet'
  kubectl uncordon control-plane
explanation: |
  Each minor release has its own package repository. kubeadm comes first, because it upgrades only up to its own version.
  It does not touch the kubelet, whose version `kubectl get nodes` shows.
