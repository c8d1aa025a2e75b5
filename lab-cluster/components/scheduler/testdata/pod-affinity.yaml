# Pods near other pods and away from them.
- it: a pod goes to the host of the pod that it needs
  nodes: { a: , b: }
  placed:
    - { on: b, labels: { app: db } }
  pod: { spec: { affinity: { podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: db } } }] } } } }
  gets: b
- it: in a wider topology, every node of the zone is near
  nodes: { a: { labels: { zone: x } }, b: { labels: { zone: y } }, b2: { labels: { zone: y } } }
  placed:
    - { on: b, labels: { app: db } }
  pod: { spec: { affinity: { podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: zone, labelSelector: { matchLabels: { app: db } } }] } } } }
  fits: [b, b2]
- it: without such a pod, no node is near
  nodes: { a: , b: }
  pod: { spec: { affinity: { podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: db } } }] } } } }
  reasons: 2 node(s) didn't match pod affinity rules
  preemption: … 2 Preemption is not helpful for scheduling.
- it: the first pod of a group that wants to be together fits anywhere
  nodes: { a: , b: }
  pod: { labels: { app: db }, spec: { affinity: { podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: db } } }] } } } }
  fits: [a, b]
- it: the second one joins the first
  nodes: { a: , b: }
  placed:
    - { on: a, labels: { app: db } }
  pod: { labels: { app: db }, spec: { affinity: { podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: db } } }] } } } }
  gets: a
- it: the first pod of a group still needs a node with the label
  nodes: { a: , b: { labels: { zone: y } } }
  pod: { labels: { app: db }, spec: { affinity: { podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: zone, labelSelector: { matchLabels: { app: db } } }] } } } }
  gets: b
- it: one pod must match all terms
  nodes: { a: }
  placed:
    - { on: a, labels: { app: db } }
    - { on: a, labels: { tier: fast } }
  pod: { spec: { affinity: { podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: db } } }, { topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { tier: fast } } }] } } } }
  reasons: 1 node(s) didn't match pod affinity rules
- it: a pod that matches all terms is enough
  nodes: { a: , b: }
  placed:
    - { on: b, labels: { app: db, tier: fast } }
  pod: { spec: { affinity: { podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: db } } }, { topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { tier: fast } } }] } } } }
  gets: b
- it: anti-affinity keeps a pod away from a host
  nodes: { a: , b: }
  placed:
    - { on: a, labels: { app: db } }
  pod: { spec: { affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: db } } }] } } } }
  gets: b
- it: anti-affinity can keep a pod away from a zone
  nodes: { a: { labels: { zone: x } }, b: { labels: { zone: y } }, b2: { labels: { zone: y } } }
  placed:
    - { on: b, labels: { app: db } }
  pod: { spec: { affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: zone, labelSelector: { matchLabels: { app: db } } }] } } } }
  gets: a
- it: evictions could help against anti-affinity
  nodes: { a: }
  placed:
    - { on: a, labels: { app: db } }
  pod: { spec: { affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: db } } }] } } } }
  reasons: 1 node(s) didn't match pod anti-affinity rules
  preemption: … 1 No preemption victims found for incoming pod.
- it: one of several terms is enough to exclude a node
  nodes: { a: , b: }
  placed:
    - { on: a, labels: { app: db } }
  pod: { spec: { affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: cache } } }, { topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: db } } }] } } } }
  gets: b
- it: a node without the topology label is away from everything
  nodes: { a: { labels: { zone: x } }, c: , b: { labels: { zone: y } }, b2: { labels: { zone: y } } }
  placed:
    - { on: a, labels: { app: db } }
    - { on: b, labels: { app: db } }
  pod: { spec: { affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: zone, labelSelector: { matchLabels: { app: db } } }] } } } }
  gets: c
- it: a pod does not repel itself
  nodes: { a: }
  pod: { labels: { app: db }, spec: { affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: db } } }] } } } }
  gets: a
- it: the anti-affinity of placed pods counts too
  nodes: { a: , b: }
  placed:
    - { on: a, spec: { affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: web } } }] } } } }
  pod: { labels: { app: web } }
  gets: b
- it: it has its own message
  nodes: { a: }
  placed:
    - { on: a, spec: { affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: web } } }] } } } }
  pod: { labels: { app: web } }
  reasons: 1 node(s) didn't satisfy existing pods anti-affinity rules
- it: it covers the whole zone
  nodes: { a: { labels: { zone: x } }, b: { labels: { zone: y } }, b2: { labels: { zone: y } } }
  placed:
    - { on: b, spec: { affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: zone, labelSelector: { matchLabels: { app: web } } }] } } } }
  pod: { labels: { app: web } }
  gets: a
- it: a term looks only at the pod's own namespace
  nodes: { a: , b: }
  placed:
    - { on: a, labels: { app: db }, namespace: other }
  pod: { spec: { affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: db } } }] } } } }
  fits: [a, b]
- it: a term can name other namespaces
  nodes: { a: , b: }
  placed:
    - { on: a, labels: { app: db }, namespace: other }
  pod: { spec: { affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: db } }, namespaces: [other] }] } } } }
  gets: b
- it: with named namespaces, the own one does not count
  nodes: { a: , b: }
  placed:
    - { on: a, labels: { app: db } }
  pod: { spec: { affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: db } }, namespaces: [other] }] } } } }
  fits: [a, b]
- it: an empty namespaceSelector means all namespaces
  nodes: { a: , b: }
  placed:
    - { on: a, labels: { app: db }, namespace: other }
  pod: { spec: { affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: db } }, namespaceSelector: {} }] } } } }
  gets: b
- it: a namespaceSelector finds namespaces by label
  nodes: { a: , b: , c: }
  namespaces: { default: {}, one: { team: red }, two: { team: blue } }
  placed:
    - { on: a, labels: { app: db }, namespace: one }
    - { on: b, labels: { app: db }, namespace: two }
  pod: { spec: { affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: db } }, namespaceSelector: { matchLabels: { team: red } } }] } } } }
  fits: [b, c]
- it: named and selected namespaces are added
  nodes: { a: , b: , c: }
  namespaces: { default: {}, one: { team: red }, two: { team: blue } }
  placed:
    - { on: a, labels: { app: db }, namespace: one }
    - { on: b, labels: { app: db }, namespace: two }
  pod: { spec: { affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: db } }, namespaces: [two], namespaceSelector: { matchLabels: { team: red } } }] } } } }
  gets: c
- it: preferred affinity raises the score of near nodes
  nodes: { a: , b: }
  placed:
    - { on: a, labels: { app: db } }
  pod: { spec: { affinity: { podAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 50, podAffinityTerm: { topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: db } } } }] } } } }
  scores: { InterPodAffinity: { a: 100, b: 0 } }
- it: preferred anti-affinity lowers it
  nodes: { a: , b: }
  placed:
    - { on: a, labels: { app: db } }
  pod: { spec: { affinity: { podAntiAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 50, podAffinityTerm: { topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: db } } } }] } } } }
  scores: { InterPodAffinity: { a: 0, b: 100 } }
  gets: b
- it: each matching pod adds the weight
  nodes: { a: , b: , c: }
  placed:
    - { on: a, labels: { app: db } }
    - { on: a, labels: { app: db } }
    - { on: b, labels: { app: db } }
  pod: { spec: { affinity: { podAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 50, podAffinityTerm: { topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: db } } } }] } } } }
  # a: 100, b: 50, c: 0.
  scores: { InterPodAffinity: { a: 100, b: 50, c: 0 } }
- it: placed pods can prefer the new pod
  nodes: { a: , b: }
  placed:
    - { on: a, spec: { affinity: { podAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 10, podAffinityTerm: { topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: web } } } }] } } } }
  pod: { labels: { app: web } }
  scores: { InterPodAffinity: { a: 100, b: 0 } }
- it: placed pods can prefer to be away from the new pod
  nodes: { a: , b: }
  placed:
    - { on: a, spec: { affinity: { podAntiAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 10, podAffinityTerm: { topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: web } } } }] } } } }
  pod: { labels: { app: web } }
  scores: { InterPodAffinity: { a: 0, b: 100 } }
- it: the required affinity of placed pods counts like a preference of weight 1
  nodes: { a: , b: , c: }
  placed:
    - { on: a, spec: { affinity: { podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: web } } }] } } } }
    - { on: b, spec: { affinity: { podAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 4, podAffinityTerm: { topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: web } } } }] } } } }
  pod: { labels: { app: web } }
  # a: 1, b: 4, c: 0.
  scores: { InterPodAffinity: { a: 25, b: 100, c: 0 } }
- it: the configuration can change that weight
  nodes: { a: , b: , c: }
  args: { InterPodAffinity: { hardPodAffinityWeight: 8 } }
  placed:
    - { on: a, spec: { affinity: { podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: web } } }] } } } }
    - { on: b, spec: { affinity: { podAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 4, podAffinityTerm: { topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: web } } } }] } } } }
  pod: { labels: { app: web } }
  # a: 8, b: 4, c: 0.
  scores: { InterPodAffinity: { a: 100, b: 50, c: 0 } }
- it: preferences of the new pod and of placed pods are added
  nodes: { a: , b: , c: }
  placed:
    - { on: a, labels: { app: db } }
    - { on: b, spec: { affinity: { podAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 40, podAffinityTerm: { topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: web } } } }] } } } }
  pod: { labels: { app: web }, spec: { affinity: { podAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 10, podAffinityTerm: { topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: db } } } }] } } } }
  # a: 10, b: 40, c: 0.
  scores: { InterPodAffinity: { a: 25, b: 100, c: 0 } }
