kind: drill
title: The drain does not end
chapter: Workloads and scheduling
exams: [CKA]
summary: A node cannot be emptied for maintenance.
lesson: node-failure
docs:
  title: Safely Drain a Node
  url: https://kubernetes.io/docs/tasks/administer-cluster/safely-drain-node/
minutes: 8
cluster: { kubernetes: latest }
picture: cluster
start: |
  kubectl cordon node-2 node-3
  kubectl apply -f setup/
  kubectl rollout status deployment pay
  kubectl uncordon node-2 node-3
tasks:
  - title: The drain does not end
    text: |
      `node-1` must be drained for maintenance, but a colleague's `kubectl drain` never ended.

      Drain it. The payment service `pay` must have a ready pod at every moment, and its rules must stay.
    goals:
      - title: node-1 accepts no new pods
        points: 1
        object: node/node-1
        has: { spec: { unschedulable: true } }
      - title: It is drained
        points: 4
        all:
          - { object: pods, labels: app=pay, has: { spec: { nodeName: node-1 } }, count: 0 }
          - object: pods
            namespace: "*"
            has: { spec: { nodeName: node-1 }, metadata: { ownerReferences: [{ kind: ReplicaSet }] } }
            count: 0
        wanted: only pods of DaemonSets on node-1
      - title: pay has always had a ready pod
        points: 0
        always: { object: pods, labels: app=pay, condition: Ready }
      - title: Its rules are unchanged
        points: 0
        always:
          object: pdb/pay
          has: { spec: { minAvailable: 1 } }
          where: "object.spec.selector == {'matchLabels': {'app': 'pay'}}"
          wanted: minAvailable 1 for the pods with app=pay
    hints:
      - when: { not: { object: pdb/pay } }
        say: The budget protects `pay`, and must stay. Click **Undo**, and give it room to allow an eviction.
        mistake: kubectl delete pdb pay
      - when: { not: { object: pdb/pay, has: { spec: { minAvailable: 1 } } } }
        say: With this budget, the only pod may be evicted. Click **Undo**, and add a pod instead.
        mistake: kubectl patch pdb pay -p '{"spec":{"minAvailable":0}}'
      - when:
          all:
            - { not: { always: { object: pods, labels: app=pay, condition: Ready } } }
            - { object: node/node-1, has: { spec: { unschedulable: true } } }
        say: Deleting a pod ignores its budget, and `pay` was down for a moment. Click **Undo**.
        mistake: kubectl drain node-1 --ignore-daemonsets --delete-emptydir-data --disable-eviction
      - when: { not: { always: { object: pods, labels: app=pay, condition: Ready } } }
        say: "`pay` had no ready pod for a moment. Click **Undo**. A second pod must be ready before the first one goes."
        mistake: kubectl delete pods -l app=pay
      - when: { requested: create, resource: pods/eviction, code: 429 }
        say: The API server refuses the eviction, because of a PodDisruptionBudget. Press Ctrl+C, and run `kubectl get pdb`.
        mistake: kubectl drain node-1 --ignore-daemonsets --delete-emptydir-data --timeout=8s
      - say: Run the drain, and read what it prints. Ctrl+C ends it.
      - say: The budget wants 1 ready pod, and there is only 1. What would allow an eviction?
    solution: |
      # The drain cordons the node, but evicting the pod of pay would violate a disruption budget.
      kubectl drain node-1 --ignore-daemonsets --timeout=5s || true
      # The budget needs 1 available pod. pay has only one, so it allows 0 disruptions.
      kubectl get pdb
      # A second pod starts on another node. As soon as it is ready, the first one may go.
      kubectl scale deployment pay --replicas=2
      kubectl drain node-1 --ignore-daemonsets
    explanation: With a second ready pod, the budget allowed one eviction.
    trace: { object: pdb/pay }
review:
  - "`pay` had 1 pod, and a budget with `minAvailable: 1`."
  - So the budget allowed no disruption.
  - The API server refused each eviction, and kubectl tried again for ever.
