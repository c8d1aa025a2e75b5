title: Bring a control plane back to three members
items: [cka/high-availability]
lesson: high-availability
minutes: 9
values:
  broken: [control-plane-2, control-plane-3]
cluster: { kubernetes: "1.37", preset: stacked, workers: 1 }
settle: 180s
start: |
  ssh <broken> 'mv /etc/kubernetes/manifests/etcd.yaml /root/'
  sleep 60
text: |
  This cluster has three control-plane nodes, but would not survive the loss of another one. `ssh NODE` opens a shell on a node.

  1. Write the name of the node whose member of etcd is down to `/opt/answers/node.txt`.
  2. Bring the member back. No file was deleted.
  3. Write the name of the node whose scheduler is the leader to `/opt/answers/leader.txt`.
goals:
  - title: The file names the node
    points: 1
    file: /opt/answers/node.txt
    is: <broken>
    ignore: ^node/
  - title: All three members are available
    points: 4
    etcd: { members: 3, available: 3 }
  - title: The file names the leader
    points: 1
    file: /opt/answers/leader.txt
    sameAs: kubectl -n kube-system get lease kube-scheduler -o jsonpath='{.spec.holderIdentity}' | cut -d_ -f1
    ignore: ^node/
solution: |
  # One node has no pod of etcd.
  kubectl -n kube-system get pods -l component=etcd -o wide
  echo <broken> > /opt/answers/node.txt
  # Its manifest is outside the folder of static pods.
  ssh <broken> sudo ls /etc/kubernetes/manifests /root
  ssh <broken> sudo mv /root/etcd.yaml /etc/kubernetes/manifests/
  sleep 60
  kubectl -n kube-system get lease kube-scheduler -o jsonpath='{.spec.holderIdentity}' | cut -d_ -f1 > /opt/answers/leader.txt
explanation: |
  Two of three members are a quorum, so the cluster works and hides the fault. All API servers are active, but only the scheduler
  that holds the Lease.
