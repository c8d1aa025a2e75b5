title: Bring a cluster back after a migration
items: [cka/repair-components]
lesson: etcd
minutes: 8
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  token: token
  fault:
    - { right: --etcd-servers=https://127.0.0.1:2379, wrong: --etcd-servers=https://127.0.0.1:2380 }
    - { right: --etcd-servers=https://127.0.0.1:2379, wrong: --etcd-servers=https://10.0.9.14:2379 }
    - { right: --etcd-cafile=/etc/kubernetes/pki/etcd/ca.crt, wrong: --etcd-cafile=/etc/kubernetes/pki/ca.crt }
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
    run: kubectl -n <namespace> get configmap <app> -o jsonpath='{.data.release}' --request-timeout=5s
    about: the value of release in the ConfigMap <app>
    is: <token>
  - title: The file has the value
    points: 1
    file: /opt/answers/release.txt
    is: <token>
solution: |
  # The log of the API server shows that it cannot use etcd.
  ssh control-plane 'sudo crictl logs --tail 5 $(sudo crictl ps -a -q --name kube-apiserver | head -1)'
  # Compare its flags with the addresses and files of etcd.
  ssh control-plane 'sudo grep -E "etcd-|listen-client|trusted-ca" /etc/kubernetes/manifests/*.yaml'
  ssh control-plane sudo vi /etc/kubernetes/manifests/kube-apiserver.yaml <<'DIFF'
  -- <fault.wrong>
  +- <fault.right>
  DIFF
  until kubectl get --raw /readyz; do sleep 5; done
  kubectl -n <namespace> get configmap <app> -o jsonpath='{.data.release}' > /opt/answers/release.txt
explanation: |
  The API server could not use etcd, because its manifest had `<fault.wrong>`. Compare its `--etcd-` flags with the manifest of etcd.
