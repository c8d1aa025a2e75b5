# A node has 4 CPUs, 8Gi of memory and room for 110 pods, if the case does not say something else.
- it: a pod fits where its requests do
  nodes: { a: { allocatable: { cpu: 2 } }, b: }
  pod: { requests: { cpu: 3 } }
  gets: b
- it: a request may use exactly the rest of a node
  nodes: { a: { allocatable: { cpu: 2 } } }
  placed: [{ on: a, requests: { cpu: 1 } }]
  pod: { requests: { cpu: 1 } }
  gets: a
- it: one thousandth of a CPU more is too much
  nodes: { a: { allocatable: { cpu: 2 } } }
  placed: [{ on: a, requests: { cpu: 1 } }]
  pod: { requests: { cpu: 1001m } }
  reasons: 1 Insufficient cpu
  preemption: … 1 No preemption victims found for incoming pod.
- it: evictions cannot help a pod that is larger than the whole node
  nodes: { a: { allocatable: { cpu: 2 } } }
  pod: { requests: { cpu: 3 } }
  reasons: 1 Insufficient cpu
  preemption: … 1 Preemption is not helpful for scheduling.
- it: memory is checked in the same way
  nodes: { a: { allocatable: { memory: 1Gi } }, b: { allocatable: { memory: 2Gi } } }
  pod: { requests: { memory: 1025Mi } }
  gets: b
- it: the message names every resource that a node lacks
  nodes: { a:, b: }
  pod: { requests: { cpu: 5, memory: 9Gi } }
  reasons: 2 Insufficient cpu, 2 Insufficient memory
- it: each node counts for its own reasons
  nodes: { a: { allocatable: { cpu: 1 } }, b: { allocatable: { memory: 1Gi } } }
  pod: { requests: { cpu: 2, memory: 2Gi } }
  reasons: 1 Insufficient cpu, 1 Insufficient memory
- it: the requests of all containers are added
  nodes: { a: { allocatable: { cpu: 2 } }, b: { allocatable: { cpu: 3 } } }
  pod:
    spec:
      containers:
        - { name: one, resources: { requests: { cpu: "1" } } }
        - { name: two, resources: { requests: { cpu: 1500m } } }
  gets: b
- it: the largest init container counts if it is larger than all containers together
  nodes: { a: { allocatable: { cpu: 2 } }, b: { allocatable: { cpu: 3 } } }
  pod: { requests: { cpu: 1 }, spec: { initContainers: [{ name: init, resources: { requests: { cpu: "3" } } }] } }
  gets: b
- it: init containers run one after the other, so their requests are not added
  nodes: { a: { allocatable: { cpu: 2 } } }
  pod:
    requests: { cpu: 1 }
    spec:
      initContainers:
        - { name: one, resources: { requests: { cpu: "2" } } }
        - { name: two, resources: { requests: { cpu: "2" } } }
  gets: a
- it: a sidecar keeps running, so it counts with the containers
  nodes: { a: { allocatable: { cpu: 2 } }, b: { allocatable: { cpu: 3 } } }
  pod:
    requests: { cpu: 1500m }
    spec: { initContainers: [{ name: sidecar, restartPolicy: Always, resources: { requests: { cpu: "1" } } }] }
  gets: b
- it: a sidecar counts with each later init container
  nodes: { a: { allocatable: { cpu: 2 } }, b: { allocatable: { cpu: 3 } } }
  pod:
    requests: { cpu: 500m }
    spec:
      initContainers:
        - { name: sidecar, restartPolicy: Always, resources: { requests: { cpu: "1" } } }
        - { name: init, resources: { requests: { cpu: "2" } } }
  gets: b
- it: the overhead of the runtime class is added
  nodes: { a: { allocatable: { cpu: 1 } }, b: { allocatable: { cpu: 2 } } }
  pod: { requests: { cpu: 1 }, spec: { overhead: { cpu: 500m } } }
  gets: b
- it: requests of the whole pod replace those of its containers
  nodes: { a: { allocatable: { cpu: 2 } }, b: { allocatable: { cpu: 3 } } }
  pod: { requests: { cpu: 1 }, spec: { resources: { requests: { cpu: "3" } } } }
  gets: b
- it: a node takes a limited number of pods
  nodes: { a: { allocatable: { pods: 1 } } }
  placed: [{ on: a }]
  reasons: 1 Too many pods
  preemption: … 1 No preemption victims found for incoming pod.
- it: a pod without requests fits on a node whose CPU is taken
  nodes: { a: }
  placed: [{ on: a, requests: { cpu: 4 } }]
  gets: a
- it: an extended resource is needed in full
  nodes: { a:, b: { allocatable: { example.com/gpu: 2 } } }
  pod: { requests: { example.com/gpu: 1 } }
  gets: b
- it: the message names an extended resource that no node has
  nodes: { a:, b: }
  pod: { requests: { example.com/gpu: 1 } }
  reasons: 2 Insufficient example.com/gpu
  preemption: … 2 Preemption is not helpful for scheduling.
- it: an extended resource in use is not free
  nodes: { a: { allocatable: { example.com/gpu: 1 } } }
  placed: [{ on: a, requests: { example.com/gpu: 1 } }]
  pod: { requests: { example.com/gpu: 1 } }
  reasons: 1 Insufficient example.com/gpu
  preemption: … 1 No preemption victims found for incoming pod.
- it: ephemeral storage is a resource like others
  nodes: { a: { allocatable: { ephemeral-storage: 5Gi } }, b: { allocatable: { ephemeral-storage: 20Gi } } }
  pod: { requests: { ephemeral-storage: 10Gi } }
  gets: b
- it: huge pages are a resource like others
  nodes: { a: { allocatable: { hugepages-2Mi: 64Mi } }, b: { allocatable: { hugepages-2Mi: 128Mi } } }
  pod: { requests: { hugepages-2Mi: 100Mi } }
  gets: b
- it: the configuration can exempt an extended resource
  nodes: { a: }
  args: { NodeResourcesFit: { ignoredResources: [example.com/licence] } }
  pod: { requests: { example.com/licence: 1 } }
  gets: a
- it: the configuration can exempt a group of extended resources
  nodes: { a: }
  args: { NodeResourcesFit: { ignoredResourceGroups: [example.com] } }
  pod: { requests: { example.com/licence: 1 } }
  gets: a

# LeastAllocated: the mean of free CPU and free memory in percent, after the pod is placed, rounded down at each step.
- it: the emptier node scores higher
  nodes: { a:, b: }
  placed: [{ on: a, requests: { cpu: 2, memory: 4Gi } }]
  pod: { requests: { cpu: 1, memory: 1Gi } }
  # a: CPU 1/4 = 25, memory 3/8 = 37, mean 31. b: CPU 3/4 = 75, memory 7/8 = 87, mean 81.
  scores: { NodeResourcesFit: { a: 31, b: 81 } }
  gets: b
- it: scores assume 100m and 200Mi for a container without requests
  nodes: { a:, b: { allocatable: { cpu: 2, memory: 4Gi } } }
  # a: 3900/4000 = 97, 7992/8192 = 97. b: 1900/2000 = 95, 3896/4096 = 95.
  scores: { NodeResourcesFit: { a: 97, b: 95 } }
  gets: a
- it: MostAllocated prefers the fuller node
  nodes: { a:, b: }
  args: { NodeResourcesFit: { scoringStrategy: { type: MostAllocated } } }
  placed: [{ on: a, requests: { cpu: 2, memory: 4Gi } }]
  pod: { requests: { cpu: 1, memory: 1Gi } }
  # a: CPU 3/4 = 75, memory 5/8 = 62, mean 68. b: CPU 1/4 = 25, memory 1/8 = 12, mean 18.
  scores: { NodeResourcesFit: { a: 68, b: 18 } }
  gets: a
- it: RequestedToCapacityRatio with a rising curve packs pods
  nodes: { a:, b: }
  args:
    NodeResourcesFit:
      scoringStrategy:
        type: RequestedToCapacityRatio
        requestedToCapacityRatio: { shape: [{ utilization: 0, score: 0 }, { utilization: 100, score: 10 }] }
  placed: [{ on: a, requests: { cpu: 2, memory: 4Gi } }]
  pod: { requests: { cpu: 1, memory: 1Gi } }
  # The same shares as before, but the mean is rounded to the nearest: 68.5 and 18.5.
  scores: { NodeResourcesFit: { a: 69, b: 19 } }
  gets: a
- it: RequestedToCapacityRatio with a falling curve spreads pods
  nodes: { a:, b: }
  args:
    NodeResourcesFit:
      scoringStrategy:
        type: RequestedToCapacityRatio
        requestedToCapacityRatio: { shape: [{ utilization: 0, score: 10 }, { utilization: 100, score: 0 }] }
  placed: [{ on: a, requests: { cpu: 2, memory: 4Gi } }]
  pod: { requests: { cpu: 1, memory: 1Gi } }
  # a: 100 - 75 = 25, 100 - 62 = 38, mean 31.5. b: 75 and 88, mean 81.5.
  scores: { NodeResourcesFit: { a: 32, b: 82 } }
  gets: b
- it: resources can have weights
  nodes: { a:, b: }
  args: { NodeResourcesFit: { scoringStrategy: { resources: [{ name: cpu, weight: 3 }, { name: memory, weight: 1 }] } } }
  placed: [{ on: a, requests: { cpu: 2, memory: 4Gi } }]
  pod: { requests: { cpu: 1, memory: 1Gi } }
  # a: (3 × 25 + 37) / 4 = 28. b: (3 × 75 + 87) / 4 = 78.
  scores: { NodeResourcesFit: { a: 28, b: 78 } }
  gets: b
- it: an extended resource can decide alone
  nodes: { a: { allocatable: { example.com/gpu: 4 } }, b: { allocatable: { example.com/gpu: 4 } } }
  args: { NodeResourcesFit: { scoringStrategy: { type: MostAllocated, resources: [{ name: example.com/gpu }] } } }
  placed: [{ on: a, requests: { example.com/gpu: 2 } }]
  pod: { requests: { example.com/gpu: 1 } }
  scores: { NodeResourcesFit: { a: 75, b: 25 } }
  gets: a
- it: similar shares of CPU and memory are better than different ones
  nodes: { a: { allocatable: { memory: 4Gi } }, b: }
  pod: { requests: { cpu: 2, memory: 2Gi } }
  # a: 1/2 and 1/2. b: 1/2 and 1/4, so 1 - 0.25 / 2 = 87.5 %.
  scores: { NodeResourcesBalancedAllocation: { a: 100, b: 87 } }
