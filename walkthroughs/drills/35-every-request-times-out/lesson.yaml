kind: drill
title: Every request times out
chapter: Troubleshooting
exams: [CKA]
summary: kubectl hangs and fails, while the shop still answers.
lesson: quorum
docs:
  title: Operating etcd clusters for Kubernetes
  url: https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/
minutes: 6
picture: cluster
cluster: { kubernetes: latest, workers: 1, etcdMembers: 3 }
start: |
  kubectl create deployment shop --image=nginx:1.27
  kubelab fault backup nightly
  kubelab machine etcd-1 off
  kubectl create configmap orders --from-literal=open=17
  kubelab component etcd-2 stop
  sleep 3
tasks:
  - title: Every request times out
    text: |
      Since last night's maintenance, every `kubectl` command hangs and then fails. The shop still answers its customers.

      Make the cluster work again, so that it survives the next failure. The ConfigMap `orders` must not be lost.

      You have `etcdctl`, `kubelab component` and `kubelab machine`.
    goals:
      - title: The cluster accepts writes
        points: 3
        etcd: { quorum: true, leader: any }
      - title: It survives the next failure
        points: 2
        etcd: { members: 3, available: 3 }
      - title: The orders are kept
        points: 0
        always: { object: configmap/orders, has: { data: { open: "17" } } }
    hints:
      - when: { not: { object: configmap/orders } }
        say: The backup is older than the orders. Click **Undo**. The data on the disks is intact, so you need no backup.
        mistake: kubelab fault apply restore-backup nightly
      - when: { etcd: { quorum: true, available: 2 } }
        say: Writes work again, but one more failure stops them. The last member is down for another reason.
        mistake: kubelab component etcd-2 start
      - when: { printed: "cannot start, because" }
        say: A process needs its machine. Use `kubelab machine NAME on`.
        mistake: kubelab component etcd-1 start
      - when: { fault: kill, target: kube-apiserver, is: repaired }
        say: The API server was not the cause. It only passes on the error of the component behind it.
        mistake: kubelab component kube-apiserver stop; kubelab component kube-apiserver start
      - when: { printed: 'etcdserver: unhealthy cluster|"method":"Member(Add|Remove)"' }
        say: etcd cannot change its members in this state. Bring back the members that exist.
        mistake: etcdctl member add etcd-3 --peer-urls=https://etcd-3:2380
      - say: Read the first word of the error. Then ask each member with `etcdctl --endpoints etcd-1:2379 endpoint status`.
      - say: "`kubelab why etcd` names the members that are down. One lacks its process, and one its machine."
    solution: |
      # Two of the three members of etcd are down, so it has no quorum.
      kubelab why etcd
      # etcd-2 only lacks its process. With it, two members are a majority again.
      kubelab component etcd-2 start
      # The machine of etcd-1 is switched off.
      kubelab machine etcd-1 on
    explanation: With two members, etcd elected a leader and accepted writes. The third one then got the entries that it had missed.
review:
  - The machine of `etcd-1` was switched off. The cluster kept working, so that stayed unnoticed.
  - Then `etcd-2` was stopped, and one of three members is not a quorum.
  - The API server could neither read nor write. Running pods did not need it.
