title: Send a share of the requests to a canary
items: [ckad/strategies]
lesson: deployments
minutes: 7
cluster: { kubernetes: latest }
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
  sleep 15
  kubectl -n <namespace> get service <app> -o custom-columns=:metadata.uid,:metadata.labels,:spec,:data,:rules,:subjects > /var/tmp/.before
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
        has: { status: { replicas: <split.new>, updatedReplicas: <split.new>, readyReplicas: <split.new> } }
      - object: deployment/<app>-canary
        namespace: <namespace>
        has:
          spec:
            template:
              spec: { containers: [{ image: nginx:1.27 }] }
  - title: The old version has the right size
    points: 1
    object: deployment/<app>
    namespace: <namespace>
    has: { status: { replicas: <split.old>, updatedReplicas: <split.old>, readyReplicas: <split.old> } }
  - title: The Service leads to the pods of both
    points: 2
    object: endpointslices
    namespace: <namespace>
    labels: kubernetes.io/service-name=<app>
    where: size(object.endpoints) == <split.total> && object.endpoints.exists(e, e.targetRef.name.startsWith('<app>-canary-'))
  - title: The Service is unchanged
    points: 0
    run: |
      kubectl -n <namespace> get service <app> -o custom-columns=:metadata.uid,:metadata.labels,:spec,:data,:rules,:subjects |
        cmp - /var/tmp/.before
solution: |
  kubectl -n <namespace> get deployment <app> -o yaml |
    sed 's/^  name: <app>$/&-canary/; s/track: stable/track: canary/; s/nginx:1.26/nginx:1.27/' | kubectl create -f -
  kubectl -n <namespace> scale deployment <app>-canary --replicas=<split.new>
  kubectl -n <namespace> scale deployment <app> --replicas=<split.old>
explanation: |
  A Service spreads requests over all pods that its selector matches. So the numbers of replicas set the share.
