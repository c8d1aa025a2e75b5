title: Switch a Service from one version to the next
items: [ckad/strategies]
lesson: services
minutes: 6
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  colour: colour
  shade: colour
  replicas: 2..4
start: |
  kubectl create namespace <namespace>
  kubectl -n <namespace> apply -f - <<'END'
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: <app>-<colour> }
  spec:
    replicas: <replicas>
    selector: { matchLabels: { app: <app>, slot: <colour> } }
    template:
      metadata: { labels: { app: <app>, slot: <colour> } }
      spec: { containers: [{ name: web, image: httpd:2.4.62 }] }
  END
  kubectl -n <namespace> create service clusterip <app> --tcp=80
text: |
  The Service `<app>` in the namespace `<namespace>` leads to the Deployment `<app>-<colour>`.

  1. Create the Deployment `<app>-<shade>` with `<replicas>` replicas of `httpd:2.4.63`. Its pods have the labels `app=<app>` and
     `slot=<shade>`.
  2. Send all requests of the Service to the new pods.

  The old Deployment must keep running, so that you can switch back.
goals:
  - title: The new version runs
    points: 2
    all:
      - object: deployment/<app>-<shade>
        namespace: <namespace>
        has:
          spec: { template: { metadata: { labels: { app: <app>, slot: <shade> } }, spec: { containers: [{ image: httpd:2.4.63 }] } } }
      - object: deployment/<app>-<shade>
        namespace: <namespace>
        has: { status: { replicas: <replicas>, updatedReplicas: <replicas>, readyReplicas: <replicas> } }
  - title: The Service leads only to the new pods
    points: 3
    all:
      - run: |
          kubectl -n <namespace> get endpointslices -l kubernetes.io/service-name=<app> -o jsonpath='{.items[*].endpoints[*].targetRef.name}' | tr ' ' '\n'
        about: the pods behind the Service <app>
        contains: <app>-<shade>-
        lacks: <app>-<colour>-
      - { reach: service/<app>, namespace: <namespace>, port: 80, from: { object: node/node-1 } }
  - title: The old Deployment is unchanged
    points: 0
    unchanged: deployment/<app>-<colour>
    namespace: <namespace>
solution: |
  kubectl -n <namespace> apply -f - <<'END'
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: <app>-<shade> }
  spec:
    replicas: <replicas>
    selector: { matchLabels: { app: <app>, slot: <shade> } }
    template:
      metadata: { labels: { app: <app>, slot: <shade> } }
      spec:
        containers: [{ name: web, image: httpd:2.4.63 }]
  END
  # Switch only when the new pods are ready.
  kubectl -n <namespace> rollout status deployment/<app>-<shade>
  kubectl -n <namespace> set selector service <app> app=<app>,slot=<shade>
explanation: |
  The old selector matched both versions. A selector with the slot switches all requests at once, and back just as fast.
