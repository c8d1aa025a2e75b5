# A pod without a place takes the place of pods of lower priority. `started` is the hour in which a pod started.
- it: a pod of lower priority must leave
  nodes: { a: }
  placed: [{ on: a, name: low, requests: { cpu: 4 } }]
  pod: { priority: 10, requests: { cpu: 2 } }
  message: "0/1 nodes are available: 1 Insufficient cpu."
  evicts: [low]
  on: a
- it: a pod of equal priority stays
  nodes: { a: }
  placed: [{ on: a, priority: 10, requests: { cpu: 4 } }]
  pod: { priority: 10, requests: { cpu: 2 } }
  preemption: … 1 No preemption victims found for incoming pod.
  evicts: []
- it: a pod without priority replaces one of negative priority
  nodes: { a: }
  placed: [{ on: a, name: filler, priority: -5, requests: { cpu: 4 } }]
  pod: { requests: { cpu: 2 } }
  evicts: [filler]
- it: no more pods leave than necessary, and the newest first
  nodes: { a: }
  placed:
    - { on: a, name: first, started: 1, requests: { cpu: 2 } }
    - { on: a, name: second, started: 2, requests: { cpu: 1 } }
    - { on: a, name: third, started: 3, requests: { cpu: 1 } }
  pod: { priority: 10, requests: { cpu: 1 } }
  evicts: [third]
- it: pods of the lowest priority leave first
  nodes: { a: }
  placed: [{ on: a, name: five, priority: 5, requests: { cpu: 2 } }, { on: a, name: one, priority: 1, requests: { cpu: 2 } }]
  pod: { priority: 10, requests: { cpu: 2 } }
  evicts: [one]
- it: a small important pod is spared even if a larger one must leave
  nodes: { a: }
  placed: [{ on: a, name: small, priority: 5, requests: { cpu: 1 } }, { on: a, name: large, priority: 1, requests: { cpu: 3 } }]
  pod: { priority: 10, requests: { cpu: 1 } }
  evicts: [large]
- it: victims are ordered by importance
  nodes: { a: }
  placed: [{ on: a, name: one, priority: 1, requests: { cpu: 2 } }, { on: a, name: five, priority: 5, requests: { cpu: 2 } }]
  pod: { priority: 10, requests: { cpu: 4 } }
  evicts: [five, one]
- it: a pod larger than the node finds no victims
  nodes: { a: }
  placed: [{ on: a, requests: { cpu: 4 } }]
  pod: { priority: 10, requests: { cpu: 5 } }
  preemption: … 1 Preemption is not helpful for scheduling.
- it: the message says why the pod would not fit even after evictions
  nodes: { a: }
  placed: [{ on: a, requests: { cpu: 1 } }, { on: a, priority: 100, requests: { cpu: 3 } }]
  pod: { priority: 10, requests: { cpu: 2 } }
  preemption: … 1 Insufficient cpu.
- it: each node has its own reason
  nodes: { a: , b: { cordoned: true }, c: }
  placed: [{ on: a, requests: { cpu: 1 } }, { on: a, priority: 100, requests: { cpu: 3 } }, { on: c, priority: 100, requests: { cpu: 4 } }]
  pod: { priority: 10, requests: { cpu: 2 } }
  preemption: … 1 Insufficient cpu, 1 No preemption victims found for incoming pod, 1 Preemption is not helpful for scheduling.
- it: with preemptionPolicy Never a pod waits
  nodes: { a: }
  placed: [{ on: a, requests: { cpu: 4 } }]
  pod: { priority: 10, requests: { cpu: 2 }, spec: { preemptionPolicy: Never } }
  preemption: not eligible due to preemptionPolicy=Never.
- it: a pod on a node with room leaves nobody out
  nodes: { a: , b: }
  placed: [{ on: a, requests: { cpu: 4 } }]
  pod: { priority: 10, requests: { cpu: 2 } }
  gets: b
  evicts: []

# The choice between nodes: each rule decides only if all before are equal.
- it: "rule 1: the fewest violated budgets"
  nodes: { a: , b: }
  placed: [{ on: a, labels: { app: db }, requests: { cpu: 4 } }, { on: b, name: other, priority: 5, requests: { cpu: 4 } }]
  budgets: [{ selector: { matchLabels: { app: db } }, allowed: 0 }]
  pod: { priority: 10, requests: { cpu: 2 } }
  evicts: [other]
- it: "rule 2: the lowest priority of the most important victim"
  nodes: { a: , b: }
  placed: [{ on: a, priority: 5, requests: { cpu: 4 } }, { on: b, name: three, priority: 3, requests: { cpu: 4 } }]
  pod: { priority: 10, requests: { cpu: 2 } }
  evicts: [three]
- it: "rule 3: the lowest sum of priorities"
  nodes: { a: , b: }
  placed:
    - { on: a, priority: 3, requests: { cpu: 2 } }
    - { on: a, priority: 3, requests: { cpu: 2 } }
    - { on: b, name: three, priority: 3, requests: { cpu: 2 } }
    - { on: b, name: one, priority: 1, requests: { cpu: 2 } }
  pod: { priority: 10, requests: { cpu: 4 } }
  evicts: [three, one]
- it: fewer victims are better than victims of lower priority
  nodes: { a: , b: }
  placed:
    - { on: a, priority: 3, requests: { cpu: 2 } }
    - { on: a, priority: -100, requests: { cpu: 2 } }
    - { on: b, name: single, priority: 3, requests: { cpu: 4 } }
  pod: { priority: 10, requests: { cpu: 4 } }
  evicts: [single]
- it: "rule 5: the latest start of the most important victims"
  nodes: { a: , b: }
  placed: [{ on: a, started: 10, requests: { cpu: 4 } }, { on: b, name: young, started: 11, requests: { cpu: 4 } }]
  pod: { priority: 10, requests: { cpu: 2 } }
  evicts: [young]

- it: a budget is violated if there is no other way
  nodes: { a: }
  placed: [{ on: a, name: db, labels: { app: db }, requests: { cpu: 4 } }]
  budgets: [{ selector: { matchLabels: { app: db } }, allowed: 0 }]
  pod: { priority: 10, requests: { cpu: 2 } }
  evicts: [db]
- it: a protected pod is spared before a more important one
  nodes: { a: }
  placed: [{ on: a, labels: { app: db }, requests: { cpu: 2 } }, { on: a, name: important, priority: 5, requests: { cpu: 2 } }]
  budgets: [{ selector: { matchLabels: { app: db } }, allowed: 0 }]
  pod: { priority: 10, requests: { cpu: 2 } }
  evicts: [important]
- it: a budget with room does not protect
  nodes: { a: }
  placed: [{ on: a, name: db, labels: { app: db }, requests: { cpu: 2 } }, { on: a, priority: 5, requests: { cpu: 2 } }]
  budgets: [{ selector: { matchLabels: { app: db } }, allowed: 1 }]
  pod: { priority: 10, requests: { cpu: 2 } }
  evicts: [db]
- it: a budget protects the pods beyond its number
  nodes: { a: , b: }
  placed:
    - { on: a, labels: { app: db }, requests: { cpu: 2 } }
    - { on: a, labels: { app: db }, requests: { cpu: 2 } }
    - { on: b, name: one, priority: 5, requests: { cpu: 2 } }
    - { on: b, name: two, priority: 4, requests: { cpu: 2 } }
  budgets: [{ selector: { matchLabels: { app: db } }, allowed: 1 }]
  pod: { priority: 10, requests: { cpu: 4 } }
  evicts: [one, two]
- it: a budget protects only its own namespace
  nodes: { a: }
  placed: [{ on: a, name: db, namespace: other, labels: { app: db }, requests: { cpu: 2 } }, { on: a, priority: 5, requests: { cpu: 2 } }]
  budgets: [{ selector: { matchLabels: { app: db } }, allowed: 0 }]
  pod: { priority: 10, requests: { cpu: 2 } }
  evicts: [db]
- it: a budget with an empty selector protects nothing from the scheduler
  nodes: { a: }
  placed: [{ on: a, name: db, labels: { app: db }, requests: { cpu: 2 } }, { on: a, priority: 5, requests: { cpu: 2 } }]
  budgets: [{ selector: {}, allowed: 0 }]
  pod: { priority: 10, requests: { cpu: 2 } }
  evicts: [db]

- it: a pod can leave because of its host port
  nodes: { a: }
  placed: [{ on: a, name: server, spec: { containers: [{ name: c, ports: [{ containerPort: 80, hostPort: 80 }] }] } }, { on: a }]
  pod: { priority: 10, spec: { containers: [{ name: c, ports: [{ containerPort: 80, hostPort: 80 }] }] } }
  evicts: [server]
- it: a pod can leave because a node is full of pods
  nodes: { a: { allocatable: { pods: 2 } } }
  placed: [{ on: a, name: old, started: 1 }, { on: a, name: new, started: 2 }]
  pod: { priority: 10 }
  evicts: [new]
- it: a pod can leave because the new one must be away from it
  nodes: { a: }
  placed: [{ on: a, name: db, labels: { app: db } }, { on: a }]
  pod: { priority: 10, spec: { affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: db } } }] } } } }
  evicts: [db]
- it: a pod can leave because it must be away from the new one
  nodes: { a: }
  placed:
    - { on: a, name: shy, spec: { affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: web } } }] } } } }
    - { on: a }
  pod: { priority: 10, labels: { app: web } }
  evicts: [shy]
- it: a pod can leave because of a skew
  nodes: { a: { labels: { zone: x } }, b: { labels: { zone: y }, cordoned: true } }
  placed: [{ on: a, name: web, labels: { app: web } }, { on: a }]
  pod:
    priority: 10
    labels: { app: web }
    spec: { topologySpreadConstraints: [{ maxSkew: 1, topologyKey: zone, whenUnsatisfiable: DoNotSchedule, labelSelector: { matchLabels: { app: web } } }] }
  evicts: [web]
- it: a pod does not replace the pods that it must be near
  nodes: { a: }
  placed: [{ on: a, labels: { app: db }, requests: { cpu: 4 } }]
  pod: { priority: 10, requests: { cpu: 2 }, spec: { affinity: { podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: db } } }] } } } }
  preemption: … 1 node(s) didn't match pod affinity rules.

# Between the eviction and the end of the victims, the pod is nominated for the node.
- it: a nominated pod's place is taken for pods of lower priority
  nodes: { a: }
  nominated: [{ on: a, priority: 20, requests: { cpu: 4 } }]
  pod: { priority: 10, requests: { cpu: 1 } }
  reasons: 1 Insufficient cpu
  preemption: … 1 No preemption victims found for incoming pod.
- it: a pod of higher priority may take it
  nodes: { a: }
  nominated: [{ on: a, priority: 20, requests: { cpu: 4 } }]
  pod: { priority: 30, requests: { cpu: 1 } }
  gets: a
- it: a pod avoids the reserved place
  nodes: { a: , b: }
  nominated: [{ on: a, priority: 20, requests: { cpu: 3 } }]
  pod: { priority: 10, requests: { cpu: 2 } }
  gets: b
- it: a nominated pod gets its node, even if another one is emptier
  nodes: { a: , b: }
  placed: [{ on: a, requests: { cpu: 2 } }]
  pod: { priority: 10, requests: { cpu: 2 }, nominatedNode: a }
  gets: a
- it: another node is as good if the nominated one has no room
  nodes: { a: , b: }
  placed: [{ on: a, requests: { cpu: 4 } }]
  pod: { priority: 10, requests: { cpu: 2 }, nominatedNode: a }
  gets: b
- it: a pod whose victims are still ending evicts no others
  nodes: { a: , b: }
  placed: [{ on: a, evicted: true, requests: { cpu: 4 } }, { on: b, requests: { cpu: 4 } }]
  pod: { priority: 10, requests: { cpu: 2 }, nominatedNode: a }
  preemption: not eligible due to a terminating pod on the nominated node.
- it: it looks for other victims if the nominated node can no longer take it
  nodes: { a: { cordoned: true }, b: }
  placed: [{ on: a, evicted: true, requests: { cpu: 4 } }, { on: b, name: low, requests: { cpu: 4 } }]
  pod: { priority: 10, requests: { cpu: 2 }, nominatedNode: a }
  evicts: [low]
