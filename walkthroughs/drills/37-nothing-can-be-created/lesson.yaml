kind: drill
title: Nothing can be created
chapter: Troubleshooting
exams: [CKA]
summary: kubectl can read, but every write fails.
lesson: etcd
docs:
  title: Operating etcd clusters for Kubernetes
  url: https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/
minutes: 7
picture: cluster
cluster: { kubernetes: latest, workers: 1, etcdQuotaBytes: 2000000 }
start: |
  kubectl create configmap orders --from-literal=open=17
  while head -c 100000 /dev/zero | etcdctl put /reports/latest; do :; done
tasks:
  - title: Nothing can be created
    text: |
      `kubectl get` works, but `kubectl create configmap release` fails. A reporting tool has written to etcd all night, and is stopped now.

      Repair the cluster with `etcdctl`, so that the problem does not return with the next few writes. Then create that ConfigMap. Keep the ConfigMap `orders`.
    goals:
      - title: etcd is repaired, and stays healthy for 10 s
        points: 3
        holds: { etcd: { alarm: none, maxBytes: 1500000 } }
        for: 10s
      - title: The ConfigMap release exists
        points: 2
        object: configmap/release
      - title: The orders are kept
        points: 0
        always: { object: configmap/orders, has: { data: { open: "17" } } }
    hints:
      - when: { not: { object: configmap/orders } }
        say: The objects of Kubernetes are small, and `orders` must stay. Click **Undo**. Old versions of one key take the room.
        mistake: kubectl delete configmap orders
      - when: { all: [{ printed: "Finished defragmenting" }, { not: { printed: "compacted revision" } }] }
        say: A defragmentation frees only what a compaction has dropped. Compact first.
        mistake: etcdctl defrag
      - when: { all: [{ printed: "compacted revision" }, { not: { printed: "(?s)compacted revision.*Finished defragmenting" } }] }
        say: The old versions are dropped, but the file is as large as before. Run `etcdctl defrag`.
        mistake: etcdctl compact $(etcdctl get x -w json | jq .header.revision)
      - when: { all: [{ printed: "Finished defragmenting" }, { etcd: { alarm: NOSPACE } }] }
        say: An alarm stays until you disarm it. If it returns, compact up to the newest revision.
        mistake: etcdctl compact $(etcdctl get x -w json | jq .header.revision); etcdctl defrag
      - when: { all: [{ not: { etcd: { key: /reports/latest } } }, { etcd: { alarm: NOSPACE } }] }
        say: A deletion is one more version, and frees nothing. The old versions stay until a compaction.
        mistake: etcdctl del /reports/latest
      - say: Read `etcdctl alarm list` and `etcdctl endpoint status -w fields`.
      - say: Three commands are needed, in this order. They are `compact` with the newest revision, `defrag` and `alarm disarm`.
    solution: |
      # The alarm NOSPACE means that the database has reached its quota.
      etcdctl alarm list
      # Drop the old versions of all keys, up to the current revision.
      etcdctl compact $(etcdctl endpoint status -w json | jq '.[0].Status.header.revision')
      # Shrink the file. Only then will the alarm stay off.
      etcdctl defrag
      etcdctl alarm disarm
      kubectl create configmap release
    explanation: The compaction dropped the old versions, and the defragmentation shrank the file. Only then could the alarm stay off.
review:
  - A tool wrote one large key again and again, and etcd kept every version.
  - The database reached its quota, so etcd raised the alarm NOSPACE.
  - During that alarm, etcd serves only reads and deletions.
earlier:
  0.7.0:
    tasks[0].goals[0].title: etcd stays healthy for 10 s
    tasks[0].goals[0].holds: { etcd: { alarm: none } }
