# Labels, names, cordons and images of nodes.
- it: nodeSelector needs the label
  nodes: { a:, b: { labels: { disk: ssd } } }
  pod: { spec: { nodeSelector: { disk: ssd } } }
  gets: b
- it: nodeSelector needs the value
  nodes: { a: { labels: { disk: hdd } }, b: { labels: { disk: ssd } } }
  pod: { spec: { nodeSelector: { disk: ssd } } }
  gets: b
- it: nodeSelector needs all labels
  nodes: { a: { labels: { disk: ssd } }, b: { labels: { disk: ssd, zone: x } } }
  pod: { spec: { nodeSelector: { disk: ssd, zone: x } } }
  gets: b
- it: evictions do not change labels
  nodes: { a:, b: }
  pod: { spec: { nodeSelector: { disk: ssd } } }
  reasons: 2 node(s) didn't match Pod's node affinity/selector
  preemption: … 2 Preemption is not helpful for scheduling.
- it: In accepts any of the values
  nodes: { a: { labels: { size: s } }, b: { labels: { size: m } }, c: { labels: { size: l } } }
  pod: { spec: { affinity: { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [{ matchExpressions: [{ key: size, operator: In, values: [m, l] }] }] } } } } }
  fits: [b, c]
- it: NotIn accepts nodes without the label
  nodes: { a: { labels: { size: s } }, b: { labels: { size: m } }, c: }
  pod: { spec: { affinity: { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [{ matchExpressions: [{ key: size, operator: NotIn, values: [s] }] }] } } } } }
  fits: [b, c]
- it: Exists accepts any value
  nodes: { a: { labels: { size: s } }, b: { labels: { size: m } }, c: }
  pod: { spec: { affinity: { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [{ matchExpressions: [{ key: size, operator: Exists }] }] } } } } }
  fits: [a, b]
- it: DoesNotExist accepts only nodes without the label
  nodes: { a: { labels: { size: s } }, b: }
  pod: { spec: { affinity: { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [{ matchExpressions: [{ key: size, operator: DoesNotExist }] }] } } } } }
  fits: [b]
- it: Gt compares numbers, not texts
  nodes: { a: { labels: { cores: "9" } }, b: { labels: { cores: "16" } }, c: { labels: { cores: many } } }
  pod: { spec: { affinity: { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [{ matchExpressions: [{ key: cores, operator: Gt, values: ["9"] }] }] } } } } }
  fits: [b]
- it: Lt compares numbers, not texts
  nodes: { a: { labels: { cores: "9" } }, b: { labels: { cores: "16" } }, c: }
  pod: { spec: { affinity: { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [{ matchExpressions: [{ key: cores, operator: Lt, values: ["16"] }] }] } } } } }
  fits: [a]
- it: one matching term is enough
  nodes: { a: { labels: { size: s } }, b: { labels: { disk: ssd } }, c: }
  pod:
    spec:
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
              - matchExpressions: [{ key: size, operator: Exists }]
              - matchExpressions: [{ key: disk, operator: Exists }]
  fits: [a, b]
- it: all expressions of a term must match
  nodes: { a: { labels: { size: s } }, b: { labels: { size: s, disk: ssd } } }
  pod:
    spec:
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
              - matchExpressions: [{ key: size, operator: Exists }, { key: disk, operator: Exists }]
  fits: [b]
- it: nodeSelector and node affinity must both match
  nodes: { a: { labels: { size: s } }, b: { labels: { disk: ssd } }, c: { labels: { size: s, disk: ssd } } }
  pod:
    spec:
      nodeSelector: { disk: ssd }
      affinity: { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [{ matchExpressions: [{ key: size, operator: Exists }] }] } } }
  fits: [c]
- it: an empty term matches no node
  nodes: { a: }
  pod: { spec: { affinity: { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [{}] } } } } }
  reasons: 1 node(s) didn't match Pod's node affinity/selector
- it: a field selects the node by name, as for the pods of a DaemonSet
  nodes: { a:, b: }
  pod: { spec: { affinity: { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [{ matchFields: [{ key: metadata.name, operator: In, values: [b] }] }] } } } } }
  gets: b
- it: nodes with other names are not even checked
  nodes: { a: { cordoned: true }, b: { allocatable: { cpu: 1 } }, c: }
  pod:
    requests: { cpu: 2 }
    spec: { affinity: { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [{ matchFields: [{ key: metadata.name, operator: In, values: [b] }] }] } } } }
  reasons: 1 Insufficient cpu, 2 node(s) didn't satisfy plugin(s) [NodeAffinity]
  preemption: … 3 Preemption is not helpful for scheduling.
- it: a term that needs two names at once is a conflict
  nodes: { a:, b: }
  pod:
    spec:
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
              - matchFields: [{ key: metadata.name, operator: In, values: [a] }, { key: metadata.name, operator: In, values: [b] }]
  message: "0/2 nodes are available: pod affinity terms conflict. not found"
- it: preferences are scored relative to the best node
  nodes: { a: { labels: { disk: ssd } }, b: { labels: { size: l } }, c: }
  pod:
    spec:
      affinity:
        nodeAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - { weight: 80, preference: { matchExpressions: [{ key: disk, operator: Exists }] } }
            - { weight: 20, preference: { matchExpressions: [{ key: size, operator: Exists }] } }
  scores: { NodeAffinity: { a: 100, b: 25, c: 0 } }
  gets: a
- it: the weights of several matching preferences are added
  nodes: { a: { labels: { disk: ssd } }, b: { labels: { disk: ssd, size: l } } }
  pod:
    spec:
      affinity:
        nodeAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - { weight: 30, preference: { matchExpressions: [{ key: disk, operator: Exists }] } }
            - { weight: 10, preference: { matchExpressions: [{ key: size, operator: Exists }] } }
  scores: { NodeAffinity: { a: 75, b: 100 } }
  gets: b
- it: a preference excludes no node
  nodes: { a: }
  pod: { spec: { affinity: { nodeAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 1, preference: { matchExpressions: [{ key: disk, operator: Exists }] } }] } } } }
  gets: a
- it: the configuration can require labels for all pods
  nodes: { a:, b: { labels: { pool: apps } } }
  args: { NodeAffinity: { addedAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [{ matchExpressions: [{ key: pool, operator: In, values: [apps] }] }] } } } }
  gets: b
- it: the message tells the added affinity from the pod's own
  nodes: { a:, b: { labels: { pool: apps } } }
  args: { NodeAffinity: { addedAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [{ matchExpressions: [{ key: pool, operator: In, values: [apps] }] }] } } } }
  pod: { spec: { nodeSelector: { disk: ssd } } }
  reasons: 1 node(s) didn't match Pod's node affinity/selector, 1 node(s) didn't match scheduler-enforced node affinity
- it: the configuration can prefer labels for all pods
  nodes: { a:, b: { labels: { pool: apps } } }
  args: { NodeAffinity: { addedAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 5, preference: { matchExpressions: [{ key: pool, operator: Exists }] } }] } } }
  scores: { NodeAffinity: { a: 0, b: 100 } }
  gets: b
- it: a cordoned node takes no new pods
  nodes: { a: { cordoned: true }, b: }
  gets: b
- it: a toleration of the cordon's taint lets a pod in
  nodes: { a: { cordoned: true } }
  pod: { spec: { tolerations: [{ key: node.kubernetes.io/unschedulable, operator: Exists, effect: NoSchedule }] } }
  gets: a
- it: the message counts cordoned nodes
  nodes: { a: { cordoned: true }, b: { cordoned: true } }
  reasons: 2 node(s) were unschedulable
  preemption: … 2 Preemption is not helpful for scheduling.
- it: a cluster without nodes has its own message
  message: no nodes available to schedule pods

# Images: sizes between 23 MiB and 1,000 MiB for each container, multiplied by the share of nodes that have the image.
- it: a node that has the image scores higher
  nodes: { a:, b: { images: { "nginx:latest": 500 } } }
  # 500 / 2 = 250 MiB: (250 - 23) / (1000 - 23) = 23 %.
  scores: { ImageLocality: { a: 0, b: 23 } }
  gets: b
- it: an image on more nodes counts more
  nodes: { a: { images: { "nginx:latest": 500 } }, b: { images: { "nginx:latest": 500 } } }
  # (500 - 23) / 977 = 48 %.
  scores: { ImageLocality: { a: 48, b: 48 } }
  gets: [a, b]
- it: a small image does not count
  nodes: { a:, b: { images: { "nginx:latest": 40 } } }
  # 40 / 2 = 20 MiB is below 23 MiB.
  scores: { ImageLocality: { a: 0, b: 0 } }
- it: an image of 2,500 MiB on half of the nodes reaches the maximum
  nodes: { a:, b: { images: { "nginx:latest": 2500 } } }
  scores: { ImageLocality: { a: 0, b: 100 } }
- it: another tag is another image
  nodes: { a:, b: { images: { "nginx:1.27": 500 } } }
  gets: [a, b]
- it: with two containers, twice the size is needed for the same score
  nodes: { a:, b: { images: { "big:1": 2000 } } }
  pod: { spec: { containers: [{ name: one, image: "big:1" }, { name: two, image: "other:1" }] } }
  # 2000 / 2 = 1000 MiB: (1000 - 23) / (2000 - 23) = 49 %.
  scores: { ImageLocality: { a: 0, b: 49 } }
