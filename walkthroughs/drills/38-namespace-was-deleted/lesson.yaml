kind: drill
title: The shop is gone
chapter: Cluster configuration and access
exams: [CKA]
summary: A namespace was deleted, and its manifests do not exist.
lesson: backup-and-restore
docs:
  title: Operating etcd clusters for Kubernetes
  url: https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/
minutes: 10
picture: cluster
cluster: { kubernetes: latest, preset: kubeadm, workers: 1 }
start: |
  pki=/etc/kubernetes/pki/etcd
  save="etcdctl --cacert $pki/ca.crt --cert $pki/server.crt --key $pki/server.key snapshot save"
  ssh control-plane mkdir -p /opt/backups
  kubectl create namespace shop
  kubectl create deployment shop -n shop --image=nginx:1.27 --replicas=2
  kubectl rollout status deployment shop -n shop
  ssh control-plane $save /opt/backups/monday.db
  kubectl create secret generic payment -n shop --from-literal=key=f81d4fae
  ssh control-plane $save /opt/backups/tuesday.db
  kubectl delete namespace shop
  ssh control-plane $save /opt/backups/wednesday.db
tasks:
  - title: The shop is gone
    text: |
      On Wednesday morning, a colleague deleted the namespace `shop`. Its Deployment and its Secret `payment` exist in no file.

      Get both back. The node `control-plane` saves a snapshot of etcd in `/opt/backups` every evening. `ssh control-plane` opens a shell there.
    goals:
      - title: The shop has 2 ready pods
        points: 2
        object: deployment/shop
        namespace: shop
        has: { spec: { template: { spec: { containers: [{ image: "nginx:1.27" }] } } }, status: { readyReplicas: 2 } }
      - title: The Secret payment has its old content
        points: 3
        object: secret/payment
        namespace: shop
        has: { data: { key: ZjgxZDRmYWU= } }
    hints:
      - when: { all: [{ requested: create, resource: namespaces }, { not: { object: deployment/shop, namespace: shop } }] }
        say: A new namespace is empty, and you do not know the Secret's content. Restore a snapshot.
        mistake: kubectl create namespace shop
      - when: { all: [{ printed: '"restored snapshot"' }, { not: { printed: '"restored snapshot","path":"[^"]*tuesday' } }] }
        say: That snapshot lacks the Secret. Take the last one before the deletion, and restore it into another folder.
        mistake: ssh control-plane etcdutl snapshot restore /opt/backups/wednesday.db --data-dir /var/lib/restored
      - when: { printed: '"restored snapshot"' }
        say: The folder is ready. Let the `hostPath` in `/etc/kubernetes/manifests/etcd.yaml` name it, and wait up to a minute.
        mistake: ssh control-plane etcdutl snapshot restore /opt/backups/tuesday.db --data-dir /var/lib/restored
      - when: { printed: "^Error: open .*no such file" }
        say: The snapshots are on the node. Run `ssh control-plane ls /opt/backups`, and restore there.
        mistake: etcdutl snapshot restore /opt/backups/tuesday.db --data-dir restored
      - when: { printed: "not empty" }
        say: A restore never overwrites data. Name a new folder after `--data-dir`.
        mistake: ssh control-plane etcdutl snapshot restore /opt/backups/tuesday.db --data-dir /var/lib/etcd
      - say: Choose the newest snapshot from before the deletion. `etcdutl snapshot --help` has the command.
      - say: Restore it into a new folder, and change the `hostPath` of the etcd pod to that folder.
    solution: |
      # Wednesday's snapshot was taken after the deletion, so Tuesday's is the newest that helps.
      ssh control-plane ls /opt/backups
      ssh control-plane sudo etcdutl snapshot restore /opt/backups/tuesday.db --data-dir /var/lib/restored
      # Give etcd the new folder. The kubelet then replaces its pod.
      ssh control-plane sudo vi /etc/kubernetes/manifests/etcd.yaml <<'DIFF'
       - hostPath:
      -    path: /var/lib/etcd
      +    path: /var/lib/restored
      DIFF
    explanation: The kubelet started etcd with Tuesday's keys. All other namespaces went back to Tuesday, too.
review:
  - The deletion of a namespace deleted every object in it.
  - etcd is the only place of these objects, so only a snapshot still had them.
  - The newest snapshot was taken after the deletion, and had copied the mistake.
