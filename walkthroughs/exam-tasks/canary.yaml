title: Send a share of the requests to a canary
items: [ckad/strategies]
lesson: services
minutes: 7
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  split: [{ total: 5, percent: 20, old: 4, new: 1 }, { total: 4, percent: 25, old: 3, new: 1 }, { total: 5, percent: 40, old: 3, new: 2 }]
start: |
  kubectl create namespace <namespace>
  kubectl -n <namespace> apply -f - <<'END'
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: <app> }
  spec:
    replicas: <split.total>
    selector: { matchLabels: { app: <app>, track: stable } }
    template:
      metadata: { labels: { app: <app>, track: stable } }
      spec: { containers: [{ name: web, image: nginx:1.26 }] }
  END
  kubectl -n <namespace> create service clusterip <app> --tcp=80
text: |
  The Service `<app>` in the namespace `<namespace>` leads to the Deployment `<app>`.

  Create the Deployment `<app>-canary`, which is the same but runs `nginx:1.27`. It must get about <split.percent> % of the
  Service's requests.
  Both Deployments together run `<split.total>` pods. Do not change the Service.
goals:
  - title: The canary has the right size
    points: 2
    all:
      - object: deployment/<app>-canary
        namespace: <namespace>
        has: { spec: { template: { spec: { containers: [{ image: nginx:1.27 }] } } } }
      - object: deployment/<app>-canary
        namespace: <namespace>
        has: { status: { replicas: <split.new>, updatedReplicas: <split.new>, readyReplicas: <split.new> } }
  - title: The old version has the right size
    points: 1
    all:
      - { unchanged: deployment/<app>, namespace: <namespace>, only: [template] }
      - object: deployment/<app>
        namespace: <namespace>
        has: { status: { replicas: <split.old>, updatedReplicas: <split.old>, readyReplicas: <split.old> } }
  - title: The Service leads to the pods of both
    points: 2
    all:
      - run: |
          kubectl -n <namespace> get endpointslices -l kubernetes.io/service-name=<app> -o jsonpath='{.items[*].endpoints[*].targetRef.name}' | tr ' ' '\n'
        about: the pods behind the Service <app>
        contains: <app>-canary-
      - run: |
          kubectl -n <namespace> get endpointslices -l kubernetes.io/service-name=<app> -o jsonpath='{.items[*].endpoints[*].targetRef.name}' | tr ' ' '\n' | grep -c .
        about: the number of pods behind the Service <app>
        is: <split.total>
  - title: The Service is unchanged
    points: 0
    unchanged: service/<app>
    namespace: <namespace>
solution: |
  # The Service selects only the label app, so the canary needs that label.
  kubectl -n <namespace> get service,deployment <app> -o wide
  kubectl -n <namespace> apply -f - <<'END'
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: <app>-canary }
  spec:
    replicas: <split.new>
    selector: { matchLabels: { app: <app>, track: canary } }
    template:
      metadata: { labels: { app: <app>, track: canary } }
      spec:
        containers: [{ name: web, image: nginx:1.27 }]
  END
  kubectl -n <namespace> scale deployment <app> --replicas=<split.old>
explanation: |
  A Service spreads requests over all pods that its selector matches. So the numbers of replicas set the share.
