title: Promote a canary, and remove it
items: [ckad/strategies]
lesson: services
minutes: 6
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  word: token
  image: [httpd:2.4.63, httpd:2.4.64]
start: |
  kubectl create namespace <namespace>
  deploy() {
    kubectl -n <namespace> apply -f - <<END
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: $1 }
  spec:
    replicas: $2
    selector: { matchLabels: { app: <app>, release: $1 } }
    template:
      metadata: { labels: { app: <app>, release: $1 } }
      spec: { containers: [{ name: web, image: "$3", env: [{ name: FEATURES, value: $4 }] }] }
  END
  }
  deploy <app> 3 httpd:2.4.62 basic
  deploy <app>-canary 2 <image> <word>
  kubectl -n <namespace> create service clusterip <app> --tcp=80
text: |
  The Service `<app>` in the namespace `<namespace>` leads to the Deployments `<app>` and `<app>-canary`. The canary has passed its test.

  1. Give the Deployment `<app>` the image and the environment of the canary.
  2. Remove the canary. The Service must end with as many pods as it has now. Do not change the Service.
goals:
  - title: The Deployment runs what the canary ran
    points: 3
    all:
      - object: deployment/<app>
        namespace: <namespace>
        has: { spec: { template: { spec: { containers: [{ image: <image>, env: [{ name: FEATURES, value: <word> }] }] } } } }
      - { reach: service/<app>, namespace: <namespace>, port: 80, from: { object: node/node-1 } }
  - title: It has replaced the pods of the canary
    points: 2
    all:
      - { object: deployment/<app>, namespace: <namespace>, has: { status: { replicas: 5, updatedReplicas: 5, readyReplicas: 5 } } }
      - { object: deployment/<app>-canary, namespace: <namespace>, count: 0 }
  - title: The Service is unchanged
    points: 0
    unchanged: service/<app>
    namespace: <namespace>
solution: |
  # The canary has 2 of the 5 pods.
  kubectl -n <namespace> describe deployment <app>-canary
  kubectl -n <namespace> set image deployment/<app> web=<image>
  kubectl -n <namespace> set env deployment/<app> FEATURES=<word>
  kubectl -n <namespace> scale deployment <app> --replicas=5
  kubectl -n <namespace> rollout status deployment/<app>
  kubectl -n <namespace> delete deployment <app>-canary
explanation: |
  Delete the canary last, so that the Service never has fewer pods than before.
