title: Build a cluster with kubeadm
items: [cka/kubeadm]
lesson: kubeadm
minutes: 15
values:
  net: 200..243
cluster: { kubernetes: "1.37", preset: bare, workers: 1 }
settle: 180s
start: |
  for machine in control-plane node-1; do ssh $machine modprobe br_netfilter; done
text: |
  The machines `control-plane` and `node-1` have a runtime and the packages of Kubernetes, but no cluster. `ssh NAME` opens a shell
  on them.

  1. Create a control plane on `control-plane`, with the pod network `10.<net>.0.0/16`. Repair what kubeadm's checks find; do not
     ignore it.
  2. Install Calico from `https://raw.githubusercontent.com/projectcalico/calico/v3.30.3/manifests/calico.yaml`.
  3. Join `node-1`. Both nodes must be `Ready`.
goals:
  - title: The control plane runs with this pod network
    points: 3
    all:
      - { object: node/control-plane }
      - run: ssh -n control-plane sudo cat /etc/kubernetes/manifests/kube-controller-manager.yaml | awk -F= '/cluster-cidr/ { print $2 }'
        about: the pod network of the cluster
        is: 10.<net>.0.0/16
      - run: ssh -n control-plane sysctl -n net.ipv4.ip_forward
        about: net.ipv4.ip_forward on control-plane, which kubeadm checks
        is: 1
  - title: The worker has joined
    points: 2
    all:
      - { object: node/node-1 }
      - run: ssh -n node-1 sysctl -n net.ipv4.ip_forward
        about: net.ipv4.ip_forward on node-1, which kubeadm checks
        is: 1
  - title: Both nodes are Ready, and DNS runs
    points: 3
    all:
      - { object: daemonset/calico-node, namespace: "*" }
      - { object: nodes, condition: Ready, count: 2 }
      - { object: deployment/coredns, namespace: kube-system, has: { status: { replicas: 2, updatedReplicas: 2, readyReplicas: 2 } } }
solution: |
  # kubeadm's checks fail on both machines until they forward packets.
  for machine in control-plane node-1; do
    ssh $machine 'echo net.ipv4.ip_forward=1 | sudo tee /etc/sysctl.d/kubernetes.conf && sudo sysctl --system'
  done
  ssh control-plane sudo kubeadm init --pod-network-cidr=10.<net>.0.0/16
  ssh control-plane sudo kubectl --kubeconfig /etc/kubernetes/admin.conf \
    apply -f https://raw.githubusercontent.com/projectcalico/calico/v3.30.3/manifests/calico.yaml
  ssh node-1 sudo $(ssh control-plane sudo kubeadm token create --print-join-command)
explanation: |
  `kubeadm init` starts the control plane, but no pod network. The nodes are ready when a plugin has written its configuration on
  each of them.
