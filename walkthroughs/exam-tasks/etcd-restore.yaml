title: Restore a cluster from a snapshot
items: [cka/lifecycle]
lesson: backup-and-restore
minutes: 10
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  other: app
  colour: colour
  token: token
start: |
  kubectl create namespace <namespace>
  kubectl -n <namespace> create deployment <app> --image=nginx:1.27 --replicas=2
  kubectl -n <namespace> create secret generic <app> --from-literal=key=<token>
  sleep 15
  ssh control-plane 'mkdir -p /opt/backup && cd /etc/kubernetes/pki/etcd &&
    etcdctl --cacert ca.crt --cert server.crt --key server.key snapshot save /opt/backup/nightly.db'
  kubectl delete namespace <namespace>
  kubectl create configmap <other>
text: |
  The namespace `<namespace>` was deleted by mistake. The node `control-plane` has the earlier snapshot `/opt/backup/nightly.db`.

  1. Save the present state of etcd as `/opt/backup/before-restore.db` on that node.
  2. Restore the earlier snapshot into the folder `/var/lib/etcd-<colour>`, and run the cluster from there.

  `ssh NODE` opens a shell on a node.
goals:
  - title: The present state is saved
    points: 1
    all:
      - run: ssh -n control-plane sudo etcdutl snapshot status /opt/backup/before-restore.db
        about: /opt/backup/before-restore.db on control-plane
        wanted: a snapshot of etcd
      - run: ssh -n control-plane sudo grep -q /registry/configmaps/default/<other> /opt/backup/before-restore.db
        about: the objects in before-restore.db
        wanted: the state from before the restore
        failed: before-restore.db has the earlier state. Save it before you restore the other snapshot.
  - title: The cluster has the earlier state
    points: 4
    all:
      - run: kubectl -n <namespace> get secret <app> -o jsonpath='{.data.key}' --request-timeout=5s | base64 -d
        is: <token>
        about: the Secret <app>, which only the earlier snapshot has
      - { object: configmap/<other>, count: 0 }
      - { object: deployment/<app>, namespace: <namespace>, has: { status: { replicas: 2, updatedReplicas: 2, readyReplicas: 2 } } }
  - title: etcd uses the new folder
    points: 1
    run: ssh -n control-plane sudo cat /etc/kubernetes/manifests/etcd.yaml | yq '.spec.volumes[].hostPath.path'
    about: the host paths in the manifest of etcd
    matches: ^/var/lib/etcd-<colour>/?$
    wanted: /var/lib/etcd-<colour>
settle: 180s
solution: |
  ssh control-plane 'cd /etc/kubernetes/pki/etcd &&
    sudo etcdctl --cacert ca.crt --cert server.crt --key server.key snapshot save /opt/backup/before-restore.db'
  ssh control-plane sudo etcdutl snapshot restore /opt/backup/nightly.db --data-dir /var/lib/etcd-<colour> \
    --bump-revision 1000000000 --mark-compacted
  ssh control-plane sudo vi /etc/kubernetes/manifests/etcd.yaml <<'DIFF'
   - hostPath:
  -    path: /var/lib/etcd
  +    path: /var/lib/etcd-<colour>
  DIFF
explanation: |
  A restore writes a new data folder. The `hostPath` of the etcd pod decides which folder of the node it uses. A higher revision
  makes all components drop their caches.
earlier:
  0.7.0:
    goals[0].all[1].run: ssh -n control-plane sudo grep -c /registry/configmaps/default/<other> /opt/backup/before-restore.db
