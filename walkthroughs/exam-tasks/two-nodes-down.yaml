title: Repair two nodes that fail for different reasons
items: [cka/repair-nodes, cka/interfaces]
lesson: kubelet
minutes: 9
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  node: [node-1, node-2]
  peer: [node-1, node-2]
start: |
  kubectl create namespace <namespace>
  ssh <node> systemctl disable --now containerd
  ssh <peer> 'mkdir /root/old-config && mv /etc/cni/net.d/* /root/old-config'
  kubectl -n <namespace> create deployment <app> --image=nginx:1.27 --replicas=2 --dry-run=client -o yaml > /tmp/app.yaml
  sleep 70
  kubectl apply -f /tmp/app.yaml
  rm /tmp/app.yaml
text: |
  Both workers are `NotReady` after a colleague tidied up their machines. Nothing was deleted.

  Repair both, so that the Deployment `<app>` in the namespace `<namespace>` runs. The repairs must survive a reboot.
  `ssh NODE` opens a shell on a node.
goals:
  - title: <node> is Ready, also after a reboot
    points: 3
    all:
      - { object: node/<node>, condition: Ready }
      - { unit: containerd, node: <node>, enabled: true }
  - title: <peer> is Ready
    points: 3
    object: node/<peer>
    condition: Ready
  - title: The Deployment runs
    points: 1
    object: deployment/<app>
    namespace: <namespace>
    has: { status: { replicas: 2, updatedReplicas: 2, readyReplicas: 2 } }
solution: |
  # The condition Ready says what each node lacks.
  kubectl describe nodes | grep -iE '^Name:|ready '
  # containerd is inactive and disabled.
  ssh <node> systemctl status containerd || true
  ssh <node> sudo systemctl enable --now containerd
  # The configuration of the network plugin was moved.
  ssh <peer> sudo ls -R /etc/cni/net.d /root
  ssh <peer> 'sudo cp /root/old-config/* /etc/cni/net.d/'
explanation: |
  One node had no container runtime, and the other no configuration in `/etc/cni/net.d`. The message of the condition `Ready` tells
  the two apart.
