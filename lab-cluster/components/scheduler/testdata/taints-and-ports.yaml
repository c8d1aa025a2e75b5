# Taints with tolerations, and host ports.
- it: a taint with NoSchedule repels a pod
  nodes: { a: { taints: [{ key: gpu, value: "yes", effect: NoSchedule }] }, b: }
  gets: b
- it: the message counts tainted nodes
  nodes: { a: { taints: [{ key: gpu, value: "yes", effect: NoSchedule }] } }
  reasons: 1 node(s) had untolerated taint(s)
  preemption: … 1 Preemption is not helpful for scheduling.
- it: Equal tolerates the same key and value
  nodes: { a: { taints: [{ key: gpu, value: "yes", effect: NoSchedule }] } }
  pod: { spec: { tolerations: [{ key: gpu, operator: Equal, value: "yes", effect: NoSchedule }] } }
  gets: a
- it: Equal does not tolerate another value
  nodes: { a: { taints: [{ key: gpu, value: "yes", effect: NoSchedule }] } }
  pod: { spec: { tolerations: [{ key: gpu, operator: Equal, value: "no", effect: NoSchedule }] } }
  reasons: 1 node(s) had untolerated taint(s)
- it: Equal is the default operator
  nodes: { a: { taints: [{ key: gpu, value: "yes", effect: NoSchedule }] } }
  pod: { spec: { tolerations: [{ key: gpu, value: "yes" }] } }
  gets: a
- it: Exists tolerates every value of a key
  nodes: { a: { taints: [{ key: gpu, value: "yes", effect: NoSchedule }] } }
  pod: { spec: { tolerations: [{ key: gpu, operator: Exists }] } }
  gets: a
- it: Exists without a key tolerates everything
  nodes: { a: { taints: [{ key: gpu, effect: NoSchedule }, { key: old, effect: NoExecute }] } }
  pod: { spec: { tolerations: [{ operator: Exists }] } }
  gets: a
- it: a toleration for another effect does not help
  nodes: { a: { taints: [{ key: gpu, effect: NoSchedule }] } }
  pod: { spec: { tolerations: [{ key: gpu, operator: Exists, effect: NoExecute }] } }
  reasons: 1 node(s) had untolerated taint(s)
- it: every taint must be tolerated
  nodes: { a: { taints: [{ key: gpu, effect: NoSchedule }, { key: old, effect: NoSchedule }] } }
  pod: { spec: { tolerations: [{ key: gpu, operator: Exists }] } }
  reasons: 1 node(s) had untolerated taint(s)
- it: NoExecute also repels new pods
  nodes: { a: { taints: [{ key: old, effect: NoExecute }] }, b: }
  gets: b
- it: PreferNoSchedule only lowers the score
  nodes: { a: { taints: [{ key: old, effect: PreferNoSchedule }] }, b: }
  scores: { TaintToleration: { a: 0, b: 100 } }
  fits: [a, b]
  gets: b
- it: a node with PreferNoSchedule is used if there is no other
  nodes: { a: { taints: [{ key: old, effect: PreferNoSchedule }] } }
  gets: a
- it: each taint with PreferNoSchedule counts
  nodes:
    a: { taints: [{ key: old, effect: PreferNoSchedule }, { key: slow, effect: PreferNoSchedule }] }
    b: { taints: [{ key: old, effect: PreferNoSchedule }] }
    c:
  scores: { TaintToleration: { a: 0, b: 50, c: 100 } }
  gets: c
- it: a tolerated PreferNoSchedule does not count
  nodes: { a: { taints: [{ key: old, effect: PreferNoSchedule }] }, b: }
  pod: { spec: { tolerations: [{ key: old, operator: Exists }] } }
  scores: { TaintToleration: { a: 100, b: 100 } }
  gets: [a, b]
- it: only the first reason of each node counts
  nodes: { a: { cordoned: true, taints: [{ key: gpu, effect: NoSchedule }] }, b: { taints: [{ key: gpu, effect: NoSchedule }], allocatable: { cpu: 1 } }, c: { allocatable: { cpu: 1 } } }
  pod: { requests: { cpu: 2 } }
  reasons: 1 Insufficient cpu, 1 node(s) had untolerated taint(s), 1 node(s) were unschedulable
- it: reasons are sorted as texts, with their numbers
  nodes: { a: , b: , c: , d: , e: , f: , g: , h: , i: , j: , k: { cordoned: true }, l: { cordoned: true } }
  pod: { requests: { cpu: 5 } }
  reasons: 10 Insufficient cpu, 2 node(s) were unschedulable

- it: a host port can be used once on each node
  nodes: { a:, b: }
  placed: [{ on: a, spec: { containers: [{ name: c, ports: [{ containerPort: 80, hostPort: 8080 }] }] } }]
  pod: { spec: { containers: [{ name: c, ports: [{ containerPort: 80, hostPort: 8080 }] }] } }
  gets: b
- it: the message counts nodes whose port is taken
  nodes: { a: }
  placed: [{ on: a, spec: { containers: [{ name: c, ports: [{ containerPort: 80, hostPort: 8080 }] }] } }]
  pod: { spec: { containers: [{ name: c, ports: [{ containerPort: 81, hostPort: 8080 }] }] } }
  reasons: 1 node(s) didn't have free ports for the requested pod ports
  preemption: … 1 No preemption victims found for incoming pod.
- it: ports of containers alone never collide
  nodes: { a: }
  placed: [{ on: a, spec: { containers: [{ name: c, ports: [{ containerPort: 80 }] }] } }]
  pod: { spec: { containers: [{ name: c, ports: [{ containerPort: 80 }] }] } }
  gets: a
- it: TCP and UDP have separate ports
  nodes: { a: }
  placed: [{ on: a, spec: { containers: [{ name: c, ports: [{ containerPort: 53, hostPort: 53, protocol: UDP }] }] } }]
  pod: { spec: { containers: [{ name: c, ports: [{ containerPort: 53, hostPort: 53, protocol: TCP }] }] } }
  gets: a
- it: two addresses of a host have separate ports
  nodes: { a: }
  placed: [{ on: a, spec: { containers: [{ name: c, ports: [{ containerPort: 80, hostPort: 80, hostIP: 10.0.0.1 }] }] } }]
  pod: { spec: { containers: [{ name: c, ports: [{ containerPort: 80, hostPort: 80, hostIP: 10.0.0.2 }] }] } }
  gets: a
- it: a port on all addresses collides with the same port on one address
  nodes: { a: }
  placed: [{ on: a, spec: { containers: [{ name: c, ports: [{ containerPort: 80, hostPort: 80, hostIP: 10.0.0.1 }] }] } }]
  pod: { spec: { containers: [{ name: c, ports: [{ containerPort: 80, hostPort: 80 }] }] } }
  reasons: 1 node(s) didn't have free ports for the requested pod ports
- it: a sidecar's host port counts
  nodes: { a: }
  placed: [{ on: a, spec: { initContainers: [{ name: s, restartPolicy: Always, ports: [{ containerPort: 80, hostPort: 80 }] }] } }]
  pod: { spec: { containers: [{ name: c, ports: [{ containerPort: 80, hostPort: 80 }] }] } }
  reasons: 1 node(s) didn't have free ports for the requested pod ports
- it: the host port of another init container does not count
  nodes: { a: }
  placed: [{ on: a, spec: { initContainers: [{ name: s, ports: [{ containerPort: 80, hostPort: 80 }] }] } }]
  pod: { spec: { containers: [{ name: c, ports: [{ containerPort: 80, hostPort: 80 }] }] } }
  gets: a
