title: Inside a node
chapter: Failures
summary: Look below the pods, at the runtime, the kernel, static pods and the kubelet's settings.
problem: When a node misbehaves, kubectl shows you only the symptom. The cause is on the machine, where the kubelet and a container runtime turn pods into Linux processes.
docs:
  title: Create static Pods
  url: https://kubernetes.io/docs/tasks/configure-pod-container/static-pod/
minutes: 10
picture: cluster
cluster: { kubernetes: latest, preset: kubeadm, workers: 2 }
start: kubectl apply -f setup/
tasks:
  - title: Ask the runtime
    inside: node/node-1
    analogy: containerd
    text: |
      The kubelet runs no container itself. It asks a **container runtime**, here containerd, through an interface named CRI. `crictl` uses the same interface.

      Log in to `node-1`, and list its containers:

      ```sh
      ssh node-1 sudo crictl ps
      ```
    goals:
      - title: You have seen the container app
        printed: 'Running\s+app\s'
        wanted: the container app in the list of crictl ps
    hints:
      - when: { printed: "docker: (command )?not found" }
        say: This node has no Docker. Since 1.24 the kubelet talks to runtimes only through CRI. Use `crictl`.
        mistake: ssh node-1 sudo docker ps
      - when: { printed: '^CONTAINER\s' }
        say: A runtime knows only the containers of its own node. The pod `app` is on `node-1`.
        mistake: ssh node-2 sudo crictl ps
      - say: Click **Run** beside the command.
    solution: ssh node-1 sudo crictl ps
    explanation: |
      The runtime knows containers and images, but no Deployments or Services. `crictl` works even while the API server is down.

      `crictl logs --tail 20 ID` reads a container's log, and `crictl stop ID` stops it.

  - title: What a container is
    inside: pod/app linux
    text: |
      A container is an ordinary Linux process. Kernel **namespaces** limit what it sees, and a **cgroup** what it uses.

      See both from inside the pod `app`, which has a memory limit of 64Mi:

      ```sh
      kubectl exec app -- ps
      kubectl exec app -- \
        cat /sys/fs/cgroup/memory.max
      ```
    goals:
      - title: You have seen its processes
        printed: '^\s+1 root .*sleep'
        wanted: the processes of the pod app
      - title: You have seen its limit in bytes
        printed: "^67108864"
        wanted: the limit in bytes
    hints:
      - say: Click **Run** beside the commands.
    solution: |
      kubectl exec app -- ps
      kubectl exec app -- cat /sys/fs/cgroup/memory.max
    explanation: |
      In its own PID namespace, `sleep` is process 1 and sees no process of the node. Your `limits` became a number in the cgroup. These namespaces have nothing to do with those of Kubernetes.

      A **RuntimeClass** names another `handler` of the runtime, for example one with stronger isolation. A pod chooses it with `runtimeClassName`. `kubectl run` has no flag for that field, but `--overrides` adds any field as JSON.

  - title: A pod without the API
    open: static.yaml
    analogy: kubelet
    text: |
      The kubelet also runs each pod that it finds in the folder `/etc/kubernetes/manifests`. It notices a new file within 20 s.

      Do not apply this file. Copy it to the node:

      ```sh
      ssh node-1 sudo tee \
        /etc/kubernetes/manifests/static.yaml \
        < static.yaml
      ```
    goals:
      - title: The static pod runs on node-1
        object: pod/static-node-1
        condition: Ready
    hints:
      - when: { object: pod/static }
        say: You applied the file, which made an ordinary pod. Delete it, and copy the file to the node.
        mistake: kubectl apply -f static.yaml
      - when: { object: pods, where: "object.metadata.name.startsWith('static-') && object.spec.nodeName != 'node-1'" }
        say: The file is on another node. A static pod runs where its file is, so copy it to `node-1`.
        mistake: ssh node-2 sudo tee /etc/kubernetes/manifests/static.yaml < static.yaml; sleep 10
      - say: After the command, click **Skip ahead** (▸▸) twice in the cluster view.
    solution: ssh node-1 sudo tee /etc/kubernetes/manifests/static.yaml < static.yaml
    explanation: No scheduler and no controller took part. The API server, etcd and the scheduler of this cluster start in this way, from files on the node `control-plane`.
    trace: { object: pod/static-node-1 }

  - title: Try to delete it
    text: After your answer, `kubectl delete pod static-node-1` runs.
    question:
      ask: What happens to its container?
      choices:
        - text: It keeps running
          right: true
          why: The object is only a mirror of the file. The kubelet creates the mirror again.
        - text: It stops for good
          why: Only removing the file stops a static pod.
        - text: It is restarted
          why: The file has not changed, so the kubelet leaves the container alone.
      outcome: |
        kubectl delete pod static-node-1
        sleep 25
        kubectl get pod static-node-1
    explanation: The kubelet reports a static pod as a **mirror pod**, so that you can see it. The file decides whether it runs.
    trace: { object: pod/static-node-1 }

  - title: Configure the kubelet
    text: |
      The kubelet reads `/var/lib/kubelet/config.yaml` when it starts. Let `node-1` run at most 20 pods:

      ```sh
      echo 'maxPods: 20' | ssh node-1 \
        sudo tee -a /var/lib/kubelet/config.yaml
      ```

      Then make the kubelet read it, with `systemctl restart kubelet` on the node.
    goals:
      - title: node-1 reports room for 20 pods
        object: node/node-1
        has: { status: { capacity: { pods: 20 } } }
    hints:
      - when: { holds: { not: { running: kubelet/node-1 } }, for: 5s }
        say: The kubelet does not run. If its file is damaged, `kubelab machine node-1 reset-kubelet` restores it and starts the kubelet.
        mistake: ssh node-1 sudo systemctl stop kubelet
      - when: { printed: "^maxPods: 20" }
        say: The file has the line, but the kubelet still runs with its old settings. Run `ssh node-1 sudo systemctl restart kubelet`.
        mistake: "echo 'maxPods: 20' | ssh node-1 sudo tee -a /var/lib/kubelet/config.yaml"
      - say: Put `ssh node-1 sudo` before the command.
    solution: |
      echo 'maxPods: 20' | ssh node-1 sudo tee -a /var/lib/kubelet/config.yaml
      ssh node-1 sudo systemctl restart kubelet || true
    explanation: |
      The containers kept running while the kubelet restarted, because they belong to the runtime. If a kubelet does not come back, `systemctl status kubelet` shows its state, and `journalctl -u kubelet` shows its log.

      These are the usual repairs:

      - `systemctl start kubelet` starts it now, and `systemctl enable kubelet` at each boot.
      - `systemctl cat kubelet` shows its unit files. After you change one, run `systemctl daemon-reload`.
      - By default it refuses to start while swap is on. Run `swapoff -a`, and remove the swap from `/etc/fstab`.
    trace: { object: node/node-1 }
review:
  - The kubelet asks a runtime to run containers, and `crictl` shows them.
  - A container is a process with kernel namespaces and a cgroup.
  - A static pod comes from a file on its node.
  - The kubelet reads its settings when it starts.
