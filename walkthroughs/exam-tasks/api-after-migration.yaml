title: Bring a cluster back after a migration
items: [cka/repair-components]
lesson: etcd
minutes: 8
cluster: { kubernetes: latest }
values:
  namespace: namespace
  app: app
  token: token
  fault:
    - { right: "127.0.0.1:2379", wrong: "127.0.0.1:2380" }
    - { right: "127.0.0.1:2379", wrong: "10.0.9.14:2379" }
    - { right: etcd-cafile=/etc/kubernetes/pki/etcd/, wrong: etcd-cafile=/etc/kubernetes/pki/ }
start: |
  kubectl create namespace <namespace>
  kubectl -n <namespace> create configmap <app> --from-literal=release=<token>
  ssh control-plane sed -i s,<fault.right>,<fault.wrong>, /etc/kubernetes/manifests/kube-apiserver.yaml
  sleep 90
text: |
  The cluster was moved to new machines, and `kubectl` gets no answer. All its data is on the node `control-plane`.

  1. Repair the cluster.
  2. Write the value of `release` in the ConfigMap `<app>` of the namespace `<namespace>` to `/opt/answers/release.txt`.

  `ssh NODE` opens a shell on a node.
goals:
  - title: The API server answers with the old data
    points: 4
    run: kubectl -n <namespace> get configmap <app> --request-timeout=5s
  - title: The file has the value
    points: 1
    file: /opt/answers/release.txt
    is: <token>
solution: |
  ssh control-plane 'sudo grep -E "etcd-|listen-client" /etc/kubernetes/manifests/*.yaml'
  ssh control-plane sudo sed -i s,<fault.wrong>,<fault.right>, /etc/kubernetes/manifests/kube-apiserver.yaml
  until kubectl get --raw /readyz; do sleep 5; done
  kubectl -n <namespace> get configmap <app> -o jsonpath='{.data.release}' > /opt/answers/release.txt
explanation: |
  The API server could not use etcd, because its manifest had `<fault.wrong>`. Compare its `--etcd-` flags with the manifest of etcd.
