title: Add two nodes
chapter: Build a cluster
continues: 83-build-controllers
summary: Join two machines to the cluster, and send a pod to one of them by hand.
problem: Your three pods exist only on paper. Two machines are standing by to run them, but the cluster has never heard of those machines.
use: Add nodes when your pods need more room, or when the shop has to survive the loss of a machine.
misuse: It's tempting to think that the control plane logs in to a node and starts things there. It's the other way round. Each kubelet calls the API server and watches for its own pods.
docs: { title: Nodes, url: https://kubernetes.io/docs/concepts/architecture/nodes/ }
minutes: 7
picture: cluster
tasks:
  - title: Get ready for company
    text: |
      A machine that belongs to a cluster is called a **node**. See which ones you have:

      ```sh
      kubectl get nodes
      ```

      Only `control-plane`, and that one's reserved. Before others can join, the cluster has to publish its settings and start accepting invitations:

      ```sh
      ssh control-plane kubeadm init phase upload-config all --config cluster.yaml
      ssh control-plane kubeadm init phase bootstrap-token --config cluster.yaml
      ```

      There's one loose end on `control-plane`. Its kubelet renews its own certificate, but its login file still holds a copy of the first one, which expires in a year. This phase points the file at the certificate that gets renewed:

      ```sh
      ssh control-plane kubeadm init phase kubelet-finalize all --config cluster.yaml
      ```

      Every machine also needs two network settings in Linux. The script `prepare.sh` takes care of them:

      ```sh
      for machine in control-plane node-1 node-2; do ssh $machine sh < prepare.sh; done
      ```
    goals:
      - title: The cluster has published its settings
        object: configmap/kubelet-config
        namespace: kube-system
      - title: It accepts invitations
        object: configmap/cluster-info
        namespace: kube-public
      - title: All three machines are prepared
        printed: "(?:ip_forward = 1[^=]*){3}"
        wanted: net.ipv4.ip_forward = 1 from each of the three machines
    hints:
      - when:
          all:
            - { object: configmap/cluster-info, namespace: kube-public }
            - { object: configmap/kubelet-config, namespace: kube-system, count: 0 }
        say: A new node needs the cluster's settings too. Run the phase `upload-config all`.
        mistake: ssh control-plane kubeadm init phase bootstrap-token --config cluster.yaml
      - say: Run the four blocks from top to bottom.
    solution: |
      kubectl get nodes
      ssh control-plane kubeadm init phase upload-config all --config cluster.yaml
      ssh control-plane kubeadm init phase bootstrap-token --config cluster.yaml
      ssh control-plane kubeadm init phase kubelet-finalize all --config cluster.yaml
      for machine in control-plane node-1 node-2; do ssh $machine sh < prepare.sh; done
    explanation: The door is open. An invitation is called a **token**. It's a password that lets a new machine ask for its own certificate, and it expires after a day.

  - title: Join the machines
    analogy: kubelet
    text: |
      The first line gets an invitation, in the form of a ready-made `kubeadm join` command. The next two run it on the machines, which starts their kubelets:

      ```sh
      join=$(ssh control-plane kubeadm token create --print-join-command)
      ssh node-1 $join
      ssh node-2 $join
      kubectl get nodes
      ```
    question:
      given: Each machine already has containerd, its **container runtime**, which can start containers. Joining also starts a **kubelet** there, which tells the runtime what to run.
      ask: How will the cluster find out about a new machine?
      choices:
        - text: The machine's kubelet signs in with the API server
          right: true
          why: The kubelet registers its own node, and then keeps reporting that it's alive.
        - text: The API server scans the network
          why: The API server never goes looking. It waits for requests.
        - text: You add it to a list in etcd
          why: Only the API server writes to etcd, and you don't need to keep any list.
    goals:
      - title: node-1 has joined
        object: node/node-1
      - title: node-2 has joined
        object: node/node-2
      - title: You have seen their status
        printed: "^node-2 +NotReady"
        wanted: the list of nodes
    hints:
      - when: { printed: "kubelet.conf already exists" }
        say: That machine is in the cluster already. Run the join command once on `node-1`, and once on `node-2`.
        mistake: ssh control-plane $(ssh control-plane kubeadm token create --print-join-command)
      - when: { printed: "failed to load admin kubeconfig" }
        say: A machine can't invite itself. Create the token on `control-plane`.
        mistake: ssh node-1 kubeadm token create --print-join-command
      - say: Click **Run**. Each machine takes a few seconds. If you end up at a prompt of `node-1`, type `exit` and run all four lines together.
    solution: |
      join=$(ssh control-plane kubeadm token create --print-join-command)
      ssh node-1 $join
      ssh node-2 $join
      kubectl get nodes
    explanation: |
      Three nodes! One controller vouched for your invitation, and another approved each machine's certificate. That's why the controller manager had to come first.

      They all say `NotReady`, and you did nothing wrong. Each kubelet is reporting that it has no network for pods yet.
    trace: { object: node/node-2 }

  - title: Place a pod by hand
    open: binding.yaml
    reveal: your-pod
    text: |
      Your pods are still `Pending`, because nothing has said which node should run them. Let's do that job ourselves. List the pods, and pick your favourite:

      ```sh
      kubectl get pods
      ```

      In `binding.yaml`, replace `your-pod` with its full name. A **Binding** writes a node's name into a pod. Send it:

      ```sh
      kubectl create -f binding.yaml
      ```
    question:
      given: You're about to write "node-1" into the record of one pod, through the API server.
      ask: How does node-1 find out that it has work to do?
      choices:
        - text: kubectl connects to node-1
          why: kubectl only ever talks to the API server.
        - text: Its kubelet is watching for pods with its name
          right: true
          why: It's the same trick again. You write, and the kubelet is watching.
        - text: The controller manager tells it
          why: The parts never give each other orders. They all watch the API server.
    goals:
      - title: A pod of the shop has reached the kubelet of a worker
        object: pods
        labels: app=shop
        where: object.spec.nodeName in ['node-1', 'node-2'] && has(object.status.containerStatuses)
        wanted: a pod that node-1 or node-2 has picked up
    hints:
      - when: { printed: 'pods "[^"]*" not found' }
        say: No pod has the name that's in `binding.yaml`. Copy a whole name from `kubectl get pods`, with both random parts, and put it in place of `your-pod`.
        mistake: kubectl create -f binding.yaml
      - when: { once: { object: pods, labels: app=shop, where: "!(object.spec.nodeName in ['node-1', 'node-2'])" } }
        say: That pod went to a node that isn't one of your two workers, and a Binding can't be changed. Pick another pod, and send it to `node-1`.
        mistake: sed "s/your-pod/$(kubectl get pods -o jsonpath='{.items[0].metadata.name}')/; s/node-1/node1/" binding.yaml | kubectl create -f -
      - when: { printed: "pod updates may not change" }
        say: Good idea, but a pod's node can't be edited. It's set once, with a Binding.
        mistake: kubectl patch $(kubectl get pods -o name | head -1) -p '{"spec":{"nodeName":"node-1"}}'
      - say: The name looks like `shop-b6c4c6c96-x7k2p`. Put it after `name:` in line 5, and run the second command.
    solution: |
      # Take the name of the first pod.
      pod=$(kubectl get pods | grep -o 'shop-[a-z0-9-]*' | head -1)
      vi binding.yaml <<DIFF
       metadata:
      -  name: your-pod
      +  name: $pod
      DIFF
      kubectl create -f binding.yaml
    explanation: The picture now has one pod on a node. All you did was write one name, and the kubelet there took over. kubectl's odd reply, `status/<unknown> created`, just means that it worked.
    trace: { object: pods, labels: app=shop }

  - title: Ask the kubelet how it's going
    text: |
      See how far your pod has got. The parts of a cluster leave short notes about their work, called **events**, so read the warnings among them too:

      ```sh
      kubectl get pods
      kubectl events --types=Warning
      ```
    goals:
      - title: You have read what the kubelet is waiting for
        printed: network is not ready
        wanted: the kubelet's warning about the pod
    hints:
      - say: Click **Run**, and look for `NetworkNotReady`.
    solution: |
      kubectl get pods
      kubectl events --types=Warning
    explanation: Your pod has moved on from `Pending` to `ContainerCreating`. The kubelet wants to start it, but every pod needs a network address, and nothing hands those out yet. We'll get there. First, let's make sure that you never have to place a pod by hand again.
review:
  - A node is a machine with a kubelet and a container runtime. The kubelet registers it.
  - Placing a pod means writing a node's name into it.
  - Each kubelet watches for the pods with its node's name, and reports how they're doing.
