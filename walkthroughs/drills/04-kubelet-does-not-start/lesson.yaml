kind: drill
title: A change on a node went wrong
chapter: Troubleshooting
exams: [CKA]
summary: A worker has not been ready since a colleague tuned it.
lesson: kubelet
docs:
  title: Set Kubelet Parameters Via A Configuration File
  url: https://kubernetes.io/docs/tasks/administer-cluster/kubelet-config-file/
minutes: 8
picture: cluster
cluster: { kubernetes: latest, preset: kubeadm }
start: |
  echo 'maxPods: fifty' | ssh node-2 sudo tee -a /var/lib/kubelet/config.yaml
  ssh node-2 sudo systemctl restart kubelet || true
  kubectl wait node/node-2 --for=condition=Ready=Unknown --timeout=90s
tasks:
  - title: A change on a node went wrong
    text: |
      A colleague wanted `node-2` to run at most 50 pods. The node has not been ready since.

      Bring it back, with that limit, and leave the other nodes as they are. `ssh NODE` opens a shell on a node.
    goals:
      - title: node-2 is Ready
        points: 3
        object: node/node-2
        condition: Ready
        has: { spec: { unschedulable: false } }
      - title: It has room for 50 pods
        points: 2
        object: node/node-2
        has: { status: { capacity: { pods: 50 } } }
      - title: The other nodes keep their limit
        points: 0
        object: nodes
        labels: kubernetes.io/hostname!=node-2
        has: { status: { capacity: { pods: 110 } } }
        count: 3
    hints:
      - when:
          all:
            - { object: node/node-2, condition: Ready }
            - { object: node/node-2, has: { status: { capacity: { pods: 110 } } } }
        say: "The node is back, with the default of 110 pods. Set `maxPods: 50`, and restart the kubelet."
        mistake: kubelab machine node-2 reset-kubelet
      - when: { object: nodes, where: object.metadata.name != 'node-2', has: { status: { capacity: { pods: 50 } } } }
        say: You changed another node. Each kubelet has its own file.
        mistake: |
          echo 'maxPods: 50' | ssh node-1 sudo tee -a /var/lib/kubelet/config.yaml
          ssh node-1 sudo systemctl restart kubelet
      - when: { not: { object: node/node-2 } }
        say: Deleting the Node object repairs nothing on its machine. The kubelet registers the node again when it runs.
        mistake: kubectl delete node node-2
      - when: { requested: patch, resource: nodes }
        say: The Node object only shows what the kubelet reports. The fault is on the machine.
        mistake: kubectl taint node node-2 node.kubernetes.io/unreachable-
      - when: { not: { running: containerd/node-2 } }
        say: The runtime was healthy, and is stopped now. Start it again. `journalctl -u kubelet` shows the real fault.
        mistake: kubelab component containerd/node-2 stop
      - say: "`ssh node-2 journalctl -u kubelet` shows why the kubelet ends."
      - say: Its settings are in `/var/lib/kubelet/config.yaml`. It reads them when it starts.
    solution: |
      # The kubelet exits at each start, because maxPods in its file is not a number.
      ssh node-2 sudo journalctl -u kubelet -n 10
      ssh node-2 sudo vi /var/lib/kubelet/config.yaml <<'DIFF'
      -maxPods: fifty
      +maxPods: 50
      DIFF
      # The kubelet reads the file only when it starts.
      ssh node-2 sudo systemctl restart kubelet
    explanation: With a valid file the kubelet started, and reported the new capacity.
    trace: { object: node/node-2 }
review:
  - "The file of the kubelet had `maxPods: fifty`."
  - The kubelet could not read it, and ended at each start.
  - Without heartbeats, the node became NotReady.
