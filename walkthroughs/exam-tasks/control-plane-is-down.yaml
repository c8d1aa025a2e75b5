title: Find the failed part of a control plane
items: [cka/repair-components]
lesson: etcd
minutes: 8
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  token: token
  fault:
    - { right: --key-file=/etc/kubernetes/pki/etcd/server.key, wrong: --key-file=/etc/kubernetes/pki/etcd/server.pem }
    - { right: --snapshot-count=10000, wrong: --snapshots-count=10000 }
start: |
  kubectl create namespace <namespace>
  kubectl -n <namespace> create configmap <app> --from-literal=release=<token>
  ssh control-plane sed -i s,<fault.right>,<fault.wrong>, /etc/kubernetes/manifests/etcd.yaml
  sleep 90
text: |
  No `kubectl` command works. One manifest on the node `control-plane` has a mistake.

  1. Write the name of that file to `/opt/answers/file.txt`.
  2. Repair it. The cluster must keep its data.

  `ssh NODE` opens a shell on a node.
goals:
  - title: The answer names the file
    points: 1
    file: /opt/answers/file.txt
    is: etcd.yaml
    ignore: ^/etc/kubernetes/manifests/
  - title: The API server answers with the old data
    points: 4
    run: kubectl -n <namespace> get configmap <app> -o jsonpath='{.data.release}' --request-timeout=5s
    about: the value of release in the ConfigMap <app>
    is: <token>
solution: |
  # The container of etcd has ended, and its log names the setting.
  ssh control-plane 'sudo crictl ps -a; sudo crictl logs $(sudo crictl ps -a -q --name etcd | head -1)'
  echo etcd.yaml > /opt/answers/file.txt
  ssh control-plane sudo vi /etc/kubernetes/manifests/etcd.yaml <<'DIFF'
  -- <fault.wrong>
  +- <fault.right>
  DIFF
  until kubectl get --raw /readyz; do sleep 5; done
explanation: |
  The API server fails when etcd does, so read the log of etcd first. Its manifest had `<fault.wrong>`.
