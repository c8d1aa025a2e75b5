# The skew of a domain is its number of matching pods, with the new one, minus that of the emptiest domain.
- it: a skew above maxSkew excludes a zone
  nodes: { a: { labels: { zone: x } }, b: { labels: { zone: y } } }
  placed: [{ on: a, labels: { app: web } }]
  pod:
    labels: { app: web }
    spec:
      topologySpreadConstraints:
        - { maxSkew: 1, topologyKey: zone, whenUnsatisfiable: DoNotSchedule, labelSelector: { matchLabels: { app: web } } }
  # x: 1 + 1 - 0 = 2. y: 0 + 1 - 0 = 1.
  gets: b
- it: a skew of exactly maxSkew is allowed
  nodes: { a: { labels: { zone: x } }, b: { labels: { zone: y } } }
  placed: [{ on: a, labels: { app: web } }]
  pod:
    labels: { app: web }
    spec:
      topologySpreadConstraints:
        - { maxSkew: 2, topologyKey: zone, whenUnsatisfiable: DoNotSchedule, labelSelector: { matchLabels: { app: web } } }
  fits: [a, b]
- it: equal zones are both allowed
  nodes: { a: { labels: { zone: x } }, b: { labels: { zone: y } } }
  placed: [{ on: a, labels: { app: web } }, { on: b, labels: { app: web } }]
  pod:
    labels: { app: web }
    spec:
      topologySpreadConstraints:
        - { maxSkew: 1, topologyKey: zone, whenUnsatisfiable: DoNotSchedule, labelSelector: { matchLabels: { app: web } } }
  fits: [a, b]
- it: all nodes of a zone count together
  nodes: { a: { labels: { zone: x } }, a2: { labels: { zone: x } }, b: { labels: { zone: y } } }
  placed: [{ on: a, labels: { app: web } }]
  pod:
    labels: { app: web }
    spec:
      topologySpreadConstraints:
        - { maxSkew: 1, topologyKey: zone, whenUnsatisfiable: DoNotSchedule, labelSelector: { matchLabels: { app: web } } }
  gets: b
- it: pods with other labels do not count
  nodes: { a: { labels: { zone: x } }, b: { labels: { zone: y } } }
  placed: [{ on: a, labels: { app: db } }]
  pod:
    labels: { app: web }
    spec:
      topologySpreadConstraints:
        - { maxSkew: 1, topologyKey: zone, whenUnsatisfiable: DoNotSchedule, labelSelector: { matchLabels: { app: web } } }
  fits: [a, b]
- it: pods in other namespaces do not count
  nodes: { a: { labels: { zone: x } }, b: { labels: { zone: y } } }
  placed: [{ on: a, labels: { app: web }, namespace: other }]
  pod:
    labels: { app: web }
    spec:
      topologySpreadConstraints:
        - { maxSkew: 1, topologyKey: zone, whenUnsatisfiable: DoNotSchedule, labelSelector: { matchLabels: { app: web } } }
  fits: [a, b]
- it: pods that are being deleted do not count
  nodes: { a: { labels: { zone: x } }, b: { labels: { zone: y } } }
  placed: [{ on: a, labels: { app: web }, evicted: true }]
  pod:
    labels: { app: web }
    spec:
      topologySpreadConstraints:
        - { maxSkew: 1, topologyKey: zone, whenUnsatisfiable: DoNotSchedule, labelSelector: { matchLabels: { app: web } } }
  fits: [a, b]
- it: a pod that its own selector does not match adds nothing
  nodes: { a: { labels: { zone: x } }, b: { labels: { zone: y } } }
  placed: [{ on: a, labels: { app: web } }]
  pod:
    labels: { app: other }
    spec:
      topologySpreadConstraints:
        - { maxSkew: 1, topologyKey: zone, whenUnsatisfiable: DoNotSchedule, labelSelector: { matchLabels: { app: web } } }
  # x: 1 + 0 - 0 = 1.
  fits: [a, b]
- it: a node without the label is excluded
  nodes: { a: , b: { labels: { zone: y } } }
  pod:
    labels: { app: web }
    spec:
      topologySpreadConstraints:
        - { maxSkew: 1, topologyKey: zone, whenUnsatisfiable: DoNotSchedule, labelSelector: { matchLabels: { app: web } } }
  gets: b
- it: the message says that the label is missing
  nodes: { a: }
  pod:
    labels: { app: web }
    spec:
      topologySpreadConstraints:
        - { maxSkew: 1, topologyKey: zone, whenUnsatisfiable: DoNotSchedule, labelSelector: { matchLabels: { app: web } } }
  reasons: 1 node(s) didn't match pod topology spread constraints (missing required label)
  preemption: … 1 Preemption is not helpful for scheduling.
- it: evictions could help against a skew
  nodes: { a: { labels: { zone: x } }, b: { labels: { zone: y }, cordoned: true } }
  placed: [{ on: a, labels: { app: web } }]
  pod:
    labels: { app: web }
    spec:
      topologySpreadConstraints:
        - { maxSkew: 1, topologyKey: zone, whenUnsatisfiable: DoNotSchedule, labelSelector: { matchLabels: { app: web } } }
  reasons: 1 node(s) didn't match pod topology spread constraints, 1 node(s) were unschedulable
  preemption: … 1 No preemption victims found for incoming pod, 1 Preemption is not helpful for scheduling.
- it: with fewer domains than minDomains, the emptiest one counts as empty
  nodes: { a: { labels: { zone: x } }, b: { labels: { zone: y } } }
  placed: [{ on: a, labels: { app: web } }, { on: b, labels: { app: web } }]
  pod:
    labels: { app: web }
    spec:
      topologySpreadConstraints:
        - { maxSkew: 1, topologyKey: zone, whenUnsatisfiable: DoNotSchedule, labelSelector: { matchLabels: { app: web } }, minDomains: 3 }
  # 1 + 1 - 0 = 2 in both zones.
  reasons: 2 node(s) didn't match pod topology spread constraints
- it: with enough domains, minDomains changes nothing
  nodes: { a: { labels: { zone: x } }, b: { labels: { zone: y } } }
  placed: [{ on: a, labels: { app: web } }, { on: b, labels: { app: web } }]
  pod:
    labels: { app: web }
    spec:
      topologySpreadConstraints:
        - { maxSkew: 1, topologyKey: zone, whenUnsatisfiable: DoNotSchedule, labelSelector: { matchLabels: { app: web } }, minDomains: 2 }
  fits: [a, b]
- it: zones that the nodeSelector excludes do not count
  nodes: { a: { labels: { zone: x, pool: p } }, b: { labels: { zone: y, pool: p } }, c: { labels: { zone: z } } }
  placed: [{ on: a, labels: { app: web } }, { on: b, labels: { app: web } }]
  pod:
    labels: { app: web }
    spec:
      nodeSelector: { pool: p }
      topologySpreadConstraints:
        - { maxSkew: 1, topologyKey: zone, whenUnsatisfiable: DoNotSchedule, labelSelector: { matchLabels: { app: web } } }
  fits: [a, b]
- it: with nodeAffinityPolicy Ignore, they count
  nodes: { a: { labels: { zone: x, pool: p } }, b: { labels: { zone: y, pool: p } }, c: { labels: { zone: z } } }
  placed: [{ on: a, labels: { app: web } }, { on: b, labels: { app: web } }]
  pod:
    labels: { app: web }
    spec:
      nodeSelector: { pool: p }
      topologySpreadConstraints:
        - { maxSkew: 1, topologyKey: zone, whenUnsatisfiable: DoNotSchedule, labelSelector: { matchLabels: { app: web } }, nodeAffinityPolicy: Ignore }
  # The empty zone z makes the skew of x and y 2.
  reasons: 1 node(s) didn't match Pod's node affinity/selector, 2 node(s) didn't match pod topology spread constraints
- it: zones whose taints the pod does not tolerate count
  nodes: { a: { labels: { zone: x } }, b: { labels: { zone: y }, taints: [{ key: gpu, effect: NoSchedule }] } }
  placed: [{ on: a, labels: { app: web } }]
  pod:
    labels: { app: web }
    spec:
      topologySpreadConstraints:
        - { maxSkew: 1, topologyKey: zone, whenUnsatisfiable: DoNotSchedule, labelSelector: { matchLabels: { app: web } } }
  reasons: 1 node(s) didn't match pod topology spread constraints, 1 node(s) had untolerated taint(s)
- it: with nodeTaintsPolicy Honor, they do not count
  nodes: { a: { labels: { zone: x } }, b: { labels: { zone: y }, taints: [{ key: gpu, effect: NoSchedule }] } }
  placed: [{ on: a, labels: { app: web } }]
  pod:
    labels: { app: web }
    spec:
      topologySpreadConstraints:
        - { maxSkew: 1, topologyKey: zone, whenUnsatisfiable: DoNotSchedule, labelSelector: { matchLabels: { app: web } }, nodeTaintsPolicy: Honor }
  gets: a
- it: all constraints must be met
  nodes: { a: { labels: { zone: x } }, a2: { labels: { zone: x } }, b: { labels: { zone: y } }, b2: { labels: { zone: y } } }
  placed: [{ on: a, labels: { app: web } }, { on: b, labels: { app: web } }]
  pod:
    labels: { app: web }
    spec:
      topologySpreadConstraints:
        - { maxSkew: 1, topologyKey: zone, whenUnsatisfiable: DoNotSchedule, labelSelector: { matchLabels: { app: web } } }
        - { maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, labelSelector: { matchLabels: { app: web } } }
  # Both zones have one pod. On the hosts a and b it would be the second.
  fits: [a2, b2]
- it: matchLabelKeys counts only pods with the same value
  nodes: { a: { labels: { zone: x } }, b: { labels: { zone: y } } }
  placed: [{ on: a, labels: { app: web, version: v1 } }]
  pod:
    labels: { app: web, version: v2 }
    spec:
      topologySpreadConstraints:
        - { maxSkew: 1, topologyKey: zone, whenUnsatisfiable: DoNotSchedule, labelSelector: { matchLabels: { app: web } }, matchLabelKeys: [version] }
  fits: [a, b]
- it: matchLabelKeys still counts pods of the same version
  nodes: { a: { labels: { zone: x } }, b: { labels: { zone: y } } }
  placed: [{ on: a, labels: { app: web, version: v2 } }]
  pod:
    labels: { app: web, version: v2 }
    spec:
      topologySpreadConstraints:
        - { maxSkew: 1, topologyKey: zone, whenUnsatisfiable: DoNotSchedule, labelSelector: { matchLabels: { app: web } }, matchLabelKeys: [version] }
  gets: b
- it: one pod for each host
  nodes: { a: , b: , c: }
  placed: [{ on: a, labels: { app: web } }, { on: b, labels: { app: web } }]
  pod:
    labels: { app: web }
    spec:
      topologySpreadConstraints:
        - { maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, labelSelector: { matchLabels: { app: web } } }
  gets: c
- it: ScheduleAnyway only lowers the score
  nodes: { a: { labels: { zone: x } }, b: { labels: { zone: y } } }
  placed: [{ on: a, labels: { app: web } }, { on: a, labels: { app: web } }]
  pod:
    labels: { app: web }
    spec:
      topologySpreadConstraints:
        - { maxSkew: 1, topologyKey: zone, whenUnsatisfiable: ScheduleAnyway, labelSelector: { matchLabels: { app: web } } }
  # a: 2 × ln(2 + 2) = 2.8, so 3. b: 0. The highest score is inverted.
  scores: { PodTopologySpread: { a: 0, b: 100 } }
  gets: b
- it: ScheduleAnyway gives nodes without the label no points
  nodes: { a: , b: { labels: { zone: y } } }
  placed: [{ on: b, labels: { app: web } }]
  pod:
    labels: { app: web }
    spec:
      topologySpreadConstraints:
        - { maxSkew: 1, topologyKey: zone, whenUnsatisfiable: ScheduleAnyway, labelSelector: { matchLabels: { app: web } } }
  scores: { PodTopologySpread: { a: 0, b: 100 } }
- it: maxSkew lowers the difference between scores
  nodes: { a: { labels: { zone: x } }, b: { labels: { zone: y } } }
  placed: [{ on: a, labels: { app: web } }, { on: a, labels: { app: web } }]
  pod:
    labels: { app: web }
    spec:
      topologySpreadConstraints:
        - { maxSkew: 4, topologyKey: zone, whenUnsatisfiable: ScheduleAnyway, labelSelector: { matchLabels: { app: web } } }
  # a: 2 × 1.386 + 3 = 5.8, so 6. b: 3. a: 100 × (6 + 3 - 6) / 6. b: 100 × (6 + 3 - 3) / 6.
  scores: { PodTopologySpread: { a: 50, b: 100 } }
- it: pods of one Service are spread over hosts without any constraint
  nodes: { a: , b: }
  placed: [{ on: a, labels: { app: web } }]
  siblings: { matchLabels: { app: web } }
  pod: { labels: { app: web } }
  # maxSkew 3. a: 1 × ln(2 + 2) + 2 = 3.4, so 3. b: 2. a: 100 × (3 + 2 - 3) / 3. b: 100 × (3 + 2 - 2) / 3.
  scores: { PodTopologySpread: { a: 66, b: 100 } }
  gets: b
- it: they are spread over zones too
  nodes: { a: { labels: { topology.kubernetes.io/zone: x } }, a2: { labels: { topology.kubernetes.io/zone: x } }, b: { labels: { topology.kubernetes.io/zone: y } } }
  placed: [{ on: a, labels: { app: web } }]
  siblings: { matchLabels: { app: web } }
  pod: { labels: { app: web } }
  gets: b
- it: a pod without Service and owner is not spread
  nodes: { a: , b: }
  placed: [{ on: a, labels: { app: web } }]
  pod: { labels: { app: web } }
  scores: { NodeResourcesFit: { a: 95, b: 97 } }
  gets: b
- it: the configuration can have other default constraints
  nodes: { a: { labels: { rack: x } }, b: { labels: { rack: y } } }
  args: { PodTopologySpread: { defaultingType: List, defaultConstraints: [{ maxSkew: 1, topologyKey: rack, whenUnsatisfiable: DoNotSchedule }] } }
  placed: [{ on: a, labels: { app: web } }]
  siblings: { matchLabels: { app: web } }
  pod: { labels: { app: web } }
  fits: [b]
- it: own constraints replace the default ones
  nodes: { a: { labels: { rack: x } }, b: { labels: { rack: y } } }
  args: { PodTopologySpread: { defaultingType: List, defaultConstraints: [{ maxSkew: 1, topologyKey: rack, whenUnsatisfiable: DoNotSchedule }] } }
  placed: [{ on: a, labels: { app: web } }]
  siblings: { matchLabels: { app: web } }
  pod: { labels: { app: web }, spec: { topologySpreadConstraints: [{ maxSkew: 5, topologyKey: rack, whenUnsatisfiable: DoNotSchedule, labelSelector: { matchLabels: { app: web } } }] } }
  fits: [a, b]
