title: Upgrade a worker to the version of the control plane
items: [cka/lifecycle]
lesson: upgrades
minutes: 9
values:
  namespace: namespace
  app: app
  node: [node-1, node-2]
  peer: [node-1, node-2]
  patch: 1..3
cluster: { kubernetes: "1.36" }
start: |
  kubectl create namespace <namespace>
  ssh control-plane sed -i s/v1.36/v1.37/ /etc/apt/sources.list.d/kubernetes.list
  ssh control-plane 'apt-get update && apt-get install -y --allow-change-held-packages kubeadm=1.37.<patch>-1.1 kubelet=1.37.<patch>-1.1 &&
    kubeadm upgrade apply -y v1.37.<patch> && apt-mark hold kubeadm kubelet && systemctl daemon-reload && systemctl restart kubelet'
  kubectl -n <namespace> create deployment <app> --image=nginx:1.27 --replicas=4
  ssh <node> 'echo "# Written by kubeadm 1.36" >> /var/lib/kubelet/config.yaml'
  kubectl -n <namespace> rollout status deployment/<app>
  kubectl -n <namespace> label pods --field-selector spec.nodeName=<node> started=before-upgrade
text: |
  The control plane has been upgraded. `ssh NODE` opens a shell on a node.

  1. Upgrade kubeadm, the kubelet's configuration and the kubelet of `<node>` to exactly the version of the control plane.
     Leave `<peer>` as it is.
  2. No pod of the Deployment `<app>` in the namespace `<namespace>` may run on the node meanwhile.
  3. At the end, the node accepts pods again.
goals:
  - title: The node has the version, and is schedulable
    points: 3
    object: node/<node>
    has: { spec: { unschedulable: false }, status: { nodeInfo: { kubeletVersion: v1.37.<patch> } } }
    condition: Ready
  - title: kubeadm has the version, and has renewed the kubelet's configuration
    points: 1
    all:
      - run: ssh -n <node> kubeadm version -o short
        is: v1.37.<patch>
        about: the version of kubeadm on <node>
      - not: { file: /var/lib/kubelet/config.yaml, node: <node>, contains: Written by kubeadm 1.36 }
        wanted: the configuration that kubeadm upgrade node writes
  - title: The pods were moved away
    points: 1
    all:
      - run: kubectl -n <namespace> get pods -l started=before-upgrade -o name
        about: the pods that stayed on <node> during the upgrade
        is: ""
      - { object: deployment/<app>, namespace: <namespace>, has: { status: { replicas: 4, updatedReplicas: 4, readyReplicas: 4 } } }
  - title: The other worker is as it was
    points: 0
    all:
      - { object: node/<peer>, has: { status: { nodeInfo: { kubeletVersion: v1.36.3 } } } }
      - { object: node/<peer>, has: { spec: { unschedulable: false } } }
solution: |
  kubectl get nodes
  # Each minor release has its own repository.
  ssh <node> sudo vi /etc/apt/sources.list.d/kubernetes.list <<'DIFF'
  -deb [signed-by=/etc/apt/keyrings/kubernetes-apt-keyring.gpg] https://pkgs.k8s.io/core:/stable:/v1.36/deb/ /
  +deb [signed-by=/etc/apt/keyrings/kubernetes-apt-keyring.gpg] https://pkgs.k8s.io/core:/stable:/v1.37/deb/ /
  DIFF
  ssh <node> 'sudo apt-get update && sudo apt-mark unhold kubeadm kubelet &&
    sudo apt-get install -y kubeadm=1.37.<patch>-1.1 && sudo kubeadm upgrade node'
  kubectl drain <node> --ignore-daemonsets
  ssh <node> 'sudo apt-get install -y kubelet=1.37.<patch>-1.1 && sudo apt-mark hold kubeadm kubelet &&
    sudo systemctl daemon-reload && sudo systemctl restart kubelet'
  kubectl uncordon <node>
explanation: |
  Each node needs the package repository of the new minor release.
  On a worker, `kubeadm upgrade node` only renews the kubelet's configuration. The new kubelet runs after its restart.
