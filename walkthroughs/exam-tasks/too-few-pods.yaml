title: Find out why a Deployment has too few pods
items: [ckad/quotas, ckad/resources]
lesson: namespaces-and-quota
minutes: 6
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  plan: [{ total: 800m, each: 200m }, { total: 600m, each: 150m }, { total: 1200m, each: 300m }]
start: |
  kubectl create namespace <namespace>
  kubectl -n <namespace> create quota compute --hard=requests.cpu=<plan.total>
  kubectl -n <namespace> apply -f - <<'END'
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: <app>, labels: { app: <app> } }
  spec:
    replicas: 4
    selector: { matchLabels: { app: <app> } }
    template:
      metadata: { labels: { app: <app> } }
      spec:
        containers: [{ name: web, image: nginx:1.27, resources: { requests: { cpu: 500m } } }]
  END
text: |
  The Deployment `<app>` in the namespace `<namespace>` should run 4 pods, but has fewer.

  1. Write the name of the object that prevents this to `/opt/answers/cause.txt`. Do not change that object.
  2. Give the container the largest CPU request with which all 4 pods run, and a CPU limit of `1`.
goals:
  - title: The file names the quota
    points: 1
    file: /opt/answers/cause.txt
    is: compute
    ignore: (?i)^(resource)?quotas?[/ ]
  - title: Four pods run with the largest request
    points: 3
    all:
      - object: deployment/<app>
        namespace: <namespace>
        has: { spec: { template: { spec: { containers: [{ resources: { requests: { cpu: <plan.each> }, limits: { cpu: 1 } } }] } } } }
      - { object: deployment/<app>, namespace: <namespace>, has: { status: { replicas: 4, updatedReplicas: 4, readyReplicas: 4 } } }
  - title: The quota is unchanged
    points: 0
    unchanged: resourcequota/compute
    namespace: <namespace>
solution: |
  # The events of the ReplicaSet name the quota and its limit.
  kubectl -n <namespace> describe replicaset --show-events | grep -i forbidden
  echo compute > /opt/answers/cause.txt
  # A rolling update needs room for one more pod, so end the old pods first.
  kubectl -n <namespace> scale deployment <app> --replicas=0
  kubectl -n <namespace> set resources deployment <app> --requests=cpu=<plan.each> --limits=cpu=1
  kubectl -n <namespace> scale deployment <app> --replicas=4
explanation: |
  The events of the ReplicaSet show why it cannot create pods. A quota also counts the old pods during a rollout.
