title: Add a node to the control plane
items: [cka/high-availability]
lesson: high-availability
minutes: 12
values:
  new: [control-plane-2, control-plane-3]
cluster: { kubernetes: "1.37", preset: stacked, workers: 1 }
settle: 180s
start: |
  ssh <new> kubeadm reset -f
  sleep 30
  kubectl delete node <new>
text: |
  The machine `<new>` was reinstalled, and is prepared for kubeadm. `ssh NAME` opens a shell on it, and on the other nodes.

  1. Join it as a control-plane node, with a member of etcd.
  2. Write the endpoint under which all nodes reach the API servers to `/opt/answers/endpoint.txt`, as `HOST:PORT`.
goals:
  - title: The node is Ready, and runs an API server
    points: 3
    all:
      - { object: node/<new>, labels: node-role.kubernetes.io/control-plane, condition: Ready }
      - { object: pod/kube-apiserver-<new>, namespace: kube-system, condition: Ready }
  - title: etcd has three members
    points: 2
    etcd: { members: 3, available: 3 }
  - title: The file has the shared controlPlaneEndpoint of kubeadm-config
    points: 1
    file: /opt/answers/endpoint.txt
    sameAs: |
      kubectl -n kube-system get configmap kubeadm-config -o jsonpath='{.data.ClusterConfiguration}' | awk '/^controlPlaneEndpoint/ { print $2 }'
solution: |
  first=$(kubectl get nodes -l node-role.kubernetes.io/control-plane -o jsonpath='{.items[0].metadata.name}')
  # The last line of the output is the certificate key.
  key=$(ssh $first sudo kubeadm init phase upload-certs --upload-certs | tail -1)
  join=$(ssh $first sudo kubeadm token create --print-join-command --certificate-key $key)
  ssh <new> sudo $join
  echo $join | awk '{ print $3 }' > /opt/answers/endpoint.txt
explanation: |
  A control-plane node needs the keys of the cluster's authorities. `upload-certs` stores them encrypted in a Secret for two hours,
  and the certificate key opens it.
