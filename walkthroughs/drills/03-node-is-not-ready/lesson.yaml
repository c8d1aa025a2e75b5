kind: drill
title: A node is not ready
chapter: Troubleshooting
exams: [CKA]
summary: One worker has stopped reporting.
lesson: kubelet
docs:
  title: Troubleshooting Clusters
  url: https://kubernetes.io/docs/tasks/debug/debug-cluster/
minutes: 6
picture: cluster
cluster: { kubernetes: latest, preset: kubeadm }
start: |
  kubectl apply -f setup/
  kubectl rollout status deployment web
  ssh node-2 sudo systemctl stop kubelet
  kubectl wait node/node-2 --for=condition=Ready=Unknown --timeout=90s
tasks:
  - title: A node is not ready
    text: |
      After some work on the machines last night, one node is not ready. Bring it back, without restarting its machine or its container runtime.

      `ssh NODE` opens a shell on a node.
    goals:
      - title: All nodes are Ready, and none is cordoned
        points: 5
        object: nodes
        condition: Ready
        count: 4
        has: { spec: { unschedulable: false } }
      - title: web has 3 ready pods
        points: 0
        object: deployment/web
        has: { spec: { replicas: 3 }, status: { readyReplicas: 3, updatedReplicas: 3, replicas: 3 } }
        where: object.status.observedGeneration == object.metadata.generation
      - title: No container runtime was stopped
        points: 0
        always: { running: containerd/node-2 }
    hints:
      - when: { not: { always: { running: containerd/node-2 } } }
        say: You stopped the machine or its runtime, and one service was enough. Click **Undo**.
        mistake: kubelab machine node-2 off
      - when: { not: { object: node/node-2 } }
        say: Deleting the Node object repairs nothing on its machine. The kubelet registers the node again when it runs.
        mistake: kubectl delete node node-2
      - when: { object: node/node-2, has: { spec: { unschedulable: true } } }
        say: Cordoning keeps new pods away, but repairs nothing. Run `kubectl uncordon node-2`, and look at the machine.
        mistake: kubectl cordon node-2
      - when: { requested: patch, resource: nodes, name: node-2 }
        say: The taints only report the problem, and the controller sets them again. Look at the services of the machine.
        mistake: kubectl taint node node-2 node.kubernetes.io/unreachable-
      - when: { requested: delete, resource: pods }
        say: The pods are not the cause. Find out why the node does not report.
        mistake: kubectl delete pods -l app=web --wait=false
      - say: "`kubectl describe node node-2` says which program has stopped reporting."
      - say: Run `ssh node-2 systemctl status kubelet`.
    solution: |
      # node-2 is NotReady, and its conditions say that the kubelet stopped posting its status.
      kubectl get nodes
      kubectl describe node node-2
      # The service is inactive. It was stopped, and did not crash.
      ssh node-2 systemctl status kubelet || true
      ssh node-2 sudo systemctl start kubelet
    explanation: The kubelet renewed its Lease and reported its status, so the node is Ready again. Pods that were replaced on other nodes stay there.
    trace: { object: node/node-2 }
review:
  - The kubelet of `node-2` was stopped.
  - It sent no heartbeat for 50 s.
  - The node lifecycle controller marked the node and its pods as not ready.
