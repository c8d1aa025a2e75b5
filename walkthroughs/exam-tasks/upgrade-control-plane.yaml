title: Upgrade the control plane
items: [cka/lifecycle]
lesson: upgrades
minutes: 12
values:
  patch: 1..3
cluster: { kubernetes: "1.36" }
settle: 180s
start: |
  kubectl create deployment dashboard --image=nginx:1.27 --replicas=0
  kubectl patch deployment dashboard -p '
  spec:
    replicas: 1
    template:
      spec:
        nodeSelector: { kubernetes.io/hostname: control-plane }
        tolerations: [{ key: node-role.kubernetes.io/control-plane }]'
  kubectl rollout status deployment/dashboard
  kubectl label pods -l app=dashboard started=before-upgrade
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
    labels: tier=control-plane,component!=etcd
    where: object.spec.containers[0].image.endsWith(':v1.37.<patch>')
    count: 3
    wanted: the image tag v1.37.<patch>
  - title: The node was drained, has the version, and is schedulable
    points: 2
    all:
      - object: node/control-plane
        has: { spec: { unschedulable: false }, status: { nodeInfo: { kubeletVersion: v1.37.<patch> } } }
        condition: Ready
      - run: kubectl get pods -l started=before-upgrade -o name
        about: the pods on control-plane that no drain has evicted
        is: ""
  - title: The packages have it, and are on hold
    points: 1
    run: ssh -n control-plane dpkg -l kubeadm kubectl kubelet | awk '/^hi/ { print $2, $3 }'
    is: [kubeadm 1.37.<patch>-1.1, kubectl 1.37.<patch>-1.1, kubelet 1.37.<patch>-1.1]
    about: the packages that are on hold, with their versions
  - title: The workers have their version
    points: 0
    object: nodes
    has: { status: { nodeInfo: { kubeletVersion: v1.36.3 } } }
    count: ">=2"
solution: |
  # Each minor release has its own repository.
  ssh control-plane sudo vi /etc/apt/sources.list.d/kubernetes.list <<'DIFF'
  -deb [signed-by=/etc/apt/keyrings/kubernetes-apt-keyring.gpg] https://pkgs.k8s.io/core:/stable:/v1.36/deb/ /
  +deb [signed-by=/etc/apt/keyrings/kubernetes-apt-keyring.gpg] https://pkgs.k8s.io/core:/stable:/v1.37/deb/ /
  DIFF
  ssh control-plane 'sudo apt-get update && sudo apt-mark unhold kubeadm kubelet kubectl &&
    sudo apt-get install -y kubeadm=1.37.<patch>-1.1 && sudo kubeadm upgrade apply -y v1.37.<patch>'
  kubectl drain control-plane --ignore-daemonsets
  ssh control-plane 'sudo apt-get install -y kubelet=1.37.<patch>-1.1 kubectl=1.37.<patch>-1.1 &&
    sudo apt-mark hold kubeadm kubelet kubectl && sudo systemctl daemon-reload && sudo systemctl restart kubelet'
  kubectl uncordon control-plane
explanation: |
  Each minor release has its own package repository. kubeadm comes first, because it upgrades only up to its own version.
  It does not touch the kubelet, whose version `kubectl get nodes` shows.
