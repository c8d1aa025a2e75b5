title: Find out why two Deployments stay pending
items: [cka/repair-nodes]
lesson: node-failure
minutes: 7
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  other: app
  colour: colour
  node: [node-1, node-2]
start: |
  kubectl create namespace <namespace>
  kubectl label node <node> accelerator=<colour>
  kubectl cordon <node>
  kubectl -n <namespace> apply -f - <<'END'
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: <app>, labels: { app: <app> } }
  spec:
    replicas: 2
    selector: { matchLabels: { app: <app> } }
    template:
      metadata: { labels: { app: <app> } }
      spec:
        nodeSelector: { accelerator: <colour> }
        containers: [{ name: web, image: nginx:1.27 }]
  END
  kubectl -n <namespace> apply -f - <<'END'
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: <other>, labels: { app: <other> } }
  spec:
    replicas: 1
    selector: { matchLabels: { app: <other> } }
    template:
      metadata: { labels: { app: <other> } }
      spec:
        containers: [{ name: web, image: nginx:1.27, resources: { requests: { memory: 64Gi } } }]
  END
text: |
  No pod of the Deployments `<app>` and `<other>` in the namespace `<namespace>` starts.

  1. Make `<app>` run. Its manifest is right, and so are the labels of the nodes.
  2. Make `<other>` run. It needs 64 MiB of memory reserved.
goals:
  - title: <app> runs on its node
    points: 2
    all:
      - { object: deployment/<app>, namespace: <namespace>, has: { status: { replicas: 2, updatedReplicas: 2, readyReplicas: 2 } } }
      - { object: pods, namespace: <namespace>, has: { spec: { nodeName: <node> } }, labels: app=<app>, count: 2 }
      - { unchanged: nodes, only: [labels] }
  - title: <other> runs with its memory
    points: 2
    all:
      - { object: deployment/<other>, namespace: <namespace>, has: { status: { replicas: 1, updatedReplicas: 1, readyReplicas: 1 } } }
      - object: pods
        namespace: <namespace>
        has: { spec: { containers: [{ resources: { requests: { memory: 64Mi } } }] } }
        labels: app=<other>
  - title: The Deployment <app> is unchanged
    points: 0
    unchanged: deployment/<app>
    namespace: <namespace>
solution: |
  # The only node with the right label is unschedulable, and no node has the 64Gi that <other> requests.
  kubectl -n <namespace> get events --field-selector reason=FailedScheduling
  kubectl uncordon <node>
  kubectl -n <namespace> set resources deployment <other> --requests=memory=64Mi
explanation: |
  The event `FailedScheduling` counts the nodes by the reason for which each was ruled out.
