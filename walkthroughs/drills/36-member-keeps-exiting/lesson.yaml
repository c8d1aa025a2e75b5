kind: drill
title: One failure from an outage
chapter: Cluster configuration and access
exams: [CKA]
summary: Everything works, but the monitoring of etcd is red.
lesson: high-availability
docs:
  title: Operating etcd clusters for Kubernetes
  url: https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/
minutes: 7
picture: cluster
cluster: { kubernetes: latest, workers: 1, etcdMembers: 3 }
start: |
  kubelab fault backup nightly
  kubectl create configmap orders --from-literal=open=17
  kubelab fault apply corrupt-log etcd-2
  sleep 6
tasks:
  - title: One failure from an outage
    text: |
      Since a power cut, `etcdctl endpoint health --cluster` fails, although the cluster works.

      Give etcd three healthy members again, without an outage. Use `etcdctl`, as you would on real machines. `kubelab why etcd/NAME` shows a member's log.
    goals:
      - title: The damaged part is out of the cluster
        points: 2
        once: { all: [{ etcd: { members: 2, available: 2 } }, { running: etcd-0 }, { running: etcd-1 }] }
      - title: etcd has three healthy members
        points: 3
        etcd: { members: 3, available: 3 }
      - title: There is no outage, and no data is lost
        points: 0
        always: { all: [{ etcd: { quorum: true } }, { object: configmap/orders }] }
    hints:
      - when: { once: { any: [{ etcd: { quorum: false } }, { not: { object: configmap/orders } }] } }
        say: The two healthy members were the quorum, and had all data. Click **Undo**, and leave them alone.
        mistake: kubelab component etcd-1 stop
      - when: { all: [{ fault: corrupt-log, is: repaired }, { not: { printed: "removed from cluster" } }] }
        say: No real administrator can put an undamaged log back. Replace the member with `etcdctl`.
        mistake: kubelab fault repair corrupt-log etcd-2
      - when: { etcd: { members: 2 } }
        say: Two members cannot lose one. Add the third again, with `etcdctl member add NAME --peer-urls=https://NAME:2380`.
        mistake: etcdctl member remove $(etcdctl member list | grep etcd-2 | cut -d, -f1)
      - when: { all: [{ printed: "etcdserver: unhealthy cluster|URLs already exists" }, { not: { printed: removed from cluster } }] }
        say: etcd rejects changes that endanger its quorum. Remove the damaged member first, and only that one.
        mistake: etcdctl member add etcd-2 --peer-urls=https://etcd-2:2380
      - when: { printed: "bad member ID" }
        say: "`member remove` takes the ID, which is the first column of `etcdctl member list`."
        mistake: etcdctl member remove etcd-2
      - say: Find the unhealthy member, and read the last lines of its log. Would a restart help?
      - say: The other members have all data. Use `etcdctl member remove ID`, and then `member add`.
    solution: |
      # etcd-2 is unhealthy. Its log reports a wrong checksum, so a restart cannot help.
      etcdctl endpoint health --cluster || true
      kubelab why etcd/etcd-2
      # Remove it by its ID, which is the first column of the member list.
      etcdctl member remove $(etcdctl member list | grep etcd-2 | cut -d, -f1)
      # The new member starts empty, and copies the data from the leader.
      etcdctl member add etcd-2 --peer-urls=https://etcd-2:2380
    explanation: The new member has a new ID, started without data, and got a copy from the leader. On a real machine, you delete its data folder yourself.
review:
  - The write-ahead log of `etcd-2` was damaged.
  - "At each start, the member found a wrong checksum and exited with `walpb: crc mismatch`."
  - The other two were still a quorum, so users noticed nothing.
