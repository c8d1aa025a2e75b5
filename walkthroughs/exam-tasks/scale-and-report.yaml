title: Update and scale a Deployment, and list its pods
items: [cka/rollouts, ckad/rollouts]
lesson: deployments
minutes: 4
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  other: app
  replicas: 3..5
  image: [nginx:1.27, nginx:1.28]
start: |
  kubectl create namespace <namespace>
  kubectl create deployment <app> -n <namespace> --image=nginx:1.26 --replicas=2
  kubectl create deployment <other> -n <namespace> --image=nginx:1.26
text: |
  The Deployment `<app>` runs in the namespace `<namespace>`.

  1. Update it to the image `<image>`, and scale it to `<replicas>` replicas.
  2. When the rollout is complete, write the names of its pods to `/opt/answers/pods.txt`, one on each line.

  Leave the other Deployment of that namespace as it is.
goals:
  - title: <app> has <replicas> ready pods with <image>
    points: 3
    object: deployment/<app>
    namespace: <namespace>
    has:
      spec: { replicas: <replicas>, template: { spec: { containers: [{ image: <image> }] } } }
      status: { updatedReplicas: <replicas>, readyReplicas: <replicas> }
  - title: The file names these pods
    points: 2
    file: /opt/answers/pods.txt
    sameAs: kubectl get pods -n <namespace> -l app=<app> -o custom-columns=:metadata.name
    anyOrder: true
    ignore: ^pod/
  - title: <other> is unchanged
    points: 0
    unchanged: deployment/<other>
    namespace: <namespace>
solution: |
  kubectl set image deployment/<app> -n <namespace> nginx=<image>
  kubectl scale deployment/<app> -n <namespace> --replicas=<replicas>
  kubectl rollout status deployment/<app> -n <namespace>
  # Old pods are listed until they have ended.
  sleep 5
  kubectl get pods -n <namespace> -l app=<app> -o custom-columns=:metadata.name --no-headers > /opt/answers/pods.txt
explanation: A new image replaces every pod, so the names are final only after the rollout. `kubectl rollout status` waits for that.
