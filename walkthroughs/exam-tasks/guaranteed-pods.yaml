title: Find the pods that are evicted first, and protect one
items: [ckad/resources, cka/resource-usage]
lesson: requests-and-limits
minutes: 6
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  other: app
  extra: app
  colour: colour
  cpu: [100m, 150m, 250m]
start: |
  kubectl create namespace <namespace>
  kubectl -n <namespace> run <other> --image=nginx:1.27
  kubectl -n <namespace> run <extra> --image=nginx:1.27
  kubectl -n <namespace> apply -f - <<'END'
  apiVersion: v1
  kind: Pod
  metadata: { name: <colour>, labels: { app: <colour> } }
  spec:
    containers: [{ name: web, image: nginx:1.27, resources: { requests: { memory: 32Mi } } }]
  END
  kubectl -n <namespace> apply -f - <<'END'
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: <app>, labels: { app: <app> } }
  spec:
    replicas: 1
    selector: { matchLabels: { app: <app> } }
    template:
      metadata: { labels: { app: <app> } }
      spec:
        initContainers: [{ name: prepare, image: busybox:1.36, command: ["true"] }]
        containers: [{ name: web, image: nginx:1.27, resources: { requests: { cpu: 50m } } }]
  END
text: |
  In the namespace `<namespace>`:

  1. Write the names of the pods with the QoS class `BestEffort` to `/opt/answers/pods.txt`, one on each line.
  2. Give the pods of the Deployment `<app>` the class `Guaranteed`. Each of their containers gets `<cpu>` CPU and `128Mi` of memory.
goals:
  - title: The file names the two pods
    points: 2
    file: /opt/answers/pods.txt
    is: [<other>, <extra>]
    anyOrder: true
    ignore: ^pod/
  - title: The pod is Guaranteed, with these values
    points: 3
    object: pods
    namespace: <namespace>
    has:
      spec:
        containers: [{ resources: { limits: { cpu: <cpu>, memory: 128Mi }, requests: { cpu: <cpu>, memory: 128Mi } } }]
        initContainers: [{ resources: { limits: { cpu: <cpu>, memory: 128Mi }, requests: { cpu: <cpu>, memory: 128Mi } } }]
      status: { qosClass: Guaranteed }
    labels: app=<app>
    condition: Ready
  - title: The init container still exists
    points: 0
    object: deployment/<app>
    namespace: <namespace>
    has: { spec: { template: { spec: { initContainers: [{ name: prepare }] } } } }
solution: |
  kubectl -n <namespace> get pods -o jsonpath='{range .items[?(@.status.qosClass=="BestEffort")]}{.metadata.name}{"\n"}{end}' > /opt/answers/pods.txt
  # The init container counts, too. Without requests, both containers request their limits.
  kubectl -n <namespace> edit deployment <app> <<'DIFF'
   resources:
  -  requests:
  -    cpu: 50m
  +  limits: { cpu: <cpu>, memory: 128Mi }
  @@
   name: prepare
  -resources: {}
  +resources:
  +  limits: { cpu: <cpu>, memory: 128Mi }
  DIFF
explanation: |
  A pod is Guaranteed if requests equal limits for CPU and memory in every container, including init containers. A missing request
  takes the value of the limit.
