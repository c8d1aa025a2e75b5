title: Add etcd
chapter: Build a cluster
continues: 80-build-one-machine
summary: Give the cluster a place to remember what you want.
problem: Your shop stayed down because nothing knew that it should be running. That wish was only in your head. So the first thing a cluster needs is a safe place to write it down.
use: Every cluster keeps its state in etcd, so that's the part to back up. You'll rarely talk to it yourself.
misuse: It's tempting to think of etcd as the brain of the cluster. It's only the memory. It stored `banana` as happily as `3`, and it started nothing.
docs: { title: Operating etcd clusters, url: https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/ }
minutes: 5
picture: cluster
start: |
  scp setup/cluster.yaml control-plane:
  ssh control-plane 'echo kubernetesVersion: $(kubeadm version -o short) >> cluster.yaml'
tasks:
  - title: Nowhere to look
    text: |
      Kubernetes keeps its notes in a small database called **etcd** (say "et-see-dee"). Each note has a name, its **key**, and a **value**.

      Ask it how many copies of the shop there should be. In Kubernetes, copies are called **replicas**. The command takes five seconds to give up:

      ```sh
      etcdctl get /shop/replicas
      ```
    goals:
      - title: You have tried to read a note
        printed: deadline exceeded
        wanted: the answer of etcdctl
    hints:
      - when: { printed: "command not found" }
        say: The command is `etcdctl`, short for "etcd control".
        mistake: etcd get /shop/replicas
      - say: Click **Run**, and wait for the error.
    solution: etcdctl get /shop/replicas || true
    explanation: '"Deadline exceeded" is a long way of saying that nobody answered. etcd isn''t running yet, so let''s install it.'

  - title: Hand out the ID cards
    text: |
      **kubeadm** is the official installer of Kubernetes. It usually does everything in one go, but we'll run it one **phase** at a time. It follows a short plan, `cluster.yaml`, which is waiting on the machine `control-plane`.

      The parts of a cluster don't trust strangers, so each needs an ID card, called a **certificate**. Let kubeadm make them all:

      ```sh
      ssh control-plane kubeadm init phase certs all --config cluster.yaml
      ssh control-plane kubeadm init phase kubeconfig all --config cluster.yaml
      ```
    goals:
      - title: kubeadm has written the certificates and the login files
        printed: '\[kubeconfig\] .*scheduler\.conf'
        wanted: the last line of the phase kubeconfig
    hints:
      - when: { printed: "unable to read config" }
        say: kubeadm can't find the plan. It's named `cluster.yaml`, and only the machine `control-plane` has it.
        mistake: ssh node-1 kubeadm init phase certs all --config cluster.yaml
      - when: { printed: "kubeadm: command not found" }
        say: kubeadm is on the machines, not on your computer. Put `ssh control-plane` in front of the command.
        mistake: kubeadm init phase certs all --config cluster.yaml
      - say: Click **Run**. You don't need to read all the output. If you're curious about the plan, run `ssh control-plane cat cluster.yaml`.
    solution: |
      ssh control-plane kubeadm init phase certs all --config cluster.yaml
      ssh control-plane kubeadm init phase kubeconfig all --config cluster.yaml
    explanation: |
      That was the paperwork for the whole cluster. Each `.conf` file is a login for a part that you'll add later. Nothing is running yet.

      Like a passport, these certificates expire, and most of them last only a year. Upgrading the cluster with kubeadm renews them, and so does `kubeadm certs renew all`. If you do neither, the parts stop trusting each other on the cluster's first birthday.

  - title: Start etcd
    analogy: etcd
    text: |
      etcd runs in a container, just like your shop did. This time, something will look after it: the **kubelet**, a small agent that keeps containers running on one machine.

      The first command writes a file that describes etcd's container. The second starts the kubelet, which reads that file. Watch the picture:

      ```sh
      ssh control-plane kubeadm init phase etcd local --config cluster.yaml
      ssh control-plane kubeadm init phase kubelet-start --config cluster.yaml
      ```
    goals:
      - title: etcd is running
        running: etcd
    hints:
      - when: { all: [{ printed: "manifest for local etcd" }, { not: { running: kubelet/control-plane } }] }
        say: The file is there, but nothing is reading it. Start the kubelet with the second command.
        mistake: ssh control-plane kubeadm init phase etcd local --config cluster.yaml
      - when: { all: [{ running: kubelet/control-plane }, { not: { printed: "manifest for local etcd" } }] }
        say: The kubelet is running, but it has nothing to start. Give it etcd's file with the first command.
        mistake: ssh control-plane kubeadm init phase kubelet-start --config cluster.yaml
      - say: Click **Run**, and give the machine a few seconds to download etcd.
    solution: |
      ssh control-plane kubeadm init phase etcd local --config cluster.yaml
      ssh control-plane kubeadm init phase kubelet-start --config cluster.yaml
    explanation: Your first part is in place. The kubelet runs whatever it finds in the folder `/etc/kubernetes/manifests`, and you'll start the next few parts in the same way.

  - title: Write down your wish
    text: |
      Now you can write your note, and read it back:

      ```sh
      etcdctl put /shop/replicas 3
      etcdctl get /shop/replicas
      ```
    question:
      given: etcd is running, and you're about to store the value `3` under the key `/shop/replicas`.
      ask: How many copies of the shop will start?
      choices:
        - text: Three
          why: You know what the note means, but etcd doesn't. To etcd, it's just a few bytes.
        - text: One, because only one machine is set up
          why: etcd doesn't know about machines, and it never starts anything.
        - text: None
          right: true
          why: etcd only remembers. Something else has to read the note and act on it.
    goals:
      - title: etcd remembers that you want 3 copies
        etcd: { key: /shop/replicas, value: "3" }
      - title: You have read the note back
        printed: '^/shop/replicas\n3'
        wanted: the key with its value
    hints:
      - when: { etcd: { key: shop/replicas } }
        say: To etcd, `shop/replicas` and `/shop/replicas` are two different keys. Use the one with the leading slash.
        mistake: etcdctl put shop/replicas 3
      - say: Click **Run**.
    solution: |
      etcdctl put /shop/replicas 3
      etcdctl get /shop/replicas
    explanation: Your wish is safely on disk, and it would survive a reboot. But the two nodes in the picture are as empty as before.

  - title: Watch for changes
    text: |
      A program that acts on your notes shouldn't have to keep asking "anything new?". With a **watch**, it asks once, and etcd tells it about every change.

      Start a watch in the background for five seconds. Meanwhile, change the note to something silly:

      ```sh
      timeout 5 etcdctl watch /shop/replicas &
      sleep 1; etcdctl put /shop/replicas banana
      ```
    goals:
      - title: The watch has reported a change
        printed: '^PUT\n(?:OK\n)?/shop/replicas'
        wanted: a change that the watch reports
    hints:
      - when: { etcd: { key: /shop/replicas, value: banana } }
        say: The note changed, but no watch was listening at that moment. Run both lines together.
        mistake: etcdctl put /shop/replicas banana
      - say: Click **Run**. The `&` lets the watch run while the next command starts.
    solution: |
      timeout 5 etcdctl watch /shop/replicas &
      sleep 1; etcdctl put /shop/replicas banana
      sleep 1
    explanation: |
      `OK` came from your write. The three lines that begin with `PUT` came from the watch, the moment it happened. Remember this trick, because all of Kubernetes is built on it: one part writes, and the others are watching.

      You also just ordered "banana" copies of your shop, and etcd didn't mind. It needs a gatekeeper.
review:
  - etcd stores keys and values. It's the cluster's only memory.
  - A watch reports each change as it happens, so nobody has to keep asking.
  - etcd doesn't understand what it stores, and it never starts anything.
