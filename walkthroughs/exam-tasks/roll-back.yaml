title: Roll a failed release back to a chosen revision
items: [cka/rollouts, ckad/rollouts]
lesson: deployments
minutes: 5
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  replicas: 2..4
  good: [nginx:1.25, nginx:1.26]
start: |
  kubectl create namespace <namespace>
  kubectl -n <namespace> create deployment <app> --image=nginx:1.24 --replicas=<replicas>
  for image in <good> nginx:1.27 nginx:1.82-alpin; do
    sleep 20
    kubectl -n <namespace> set image deployment/<app> nginx=$image
  done
text: |
  The latest release of the Deployment `<app>` in the namespace `<namespace>` does not start.

  1. Write the image of that release to `/opt/answers/image.txt`.
  2. Roll back to revision `2`.
  3. Record `back to stable` as the change cause of the resulting revision.
goals:
  - title: The file has the failed image
    points: 1
    file: /opt/answers/image.txt
    is: nginx:1.82-alpin
  - title: All pods run the image of revision 2
    points: 2
    all:
      - { object: deployment/<app>, namespace: <namespace>, has: { spec: { template: { spec: { containers: [{ image: <good> }] } } } } }
      - object: deployment/<app>
        namespace: <namespace>
        has: { status: { replicas: <replicas>, updatedReplicas: <replicas>, readyReplicas: <replicas> } }
  - title: The history has the cause
    points: 1
    run: kubectl -n <namespace> rollout history deployment/<app> | grep . | tail -1
    about: the newest revision in the history
    is: back to stable
    ignore: '^\d+ '
solution: |
  kubectl -n <namespace> get deployment <app> -o jsonpath='{.spec.template.spec.containers[0].image}' > /opt/answers/image.txt
  kubectl -n <namespace> rollout undo deployment/<app> --to-revision=2
  kubectl -n <namespace> annotate deployment <app> kubernetes.io/change-cause='back to stable'
explanation: |
  A rollback copies an old template, which becomes the newest revision. The history shows the annotation `kubernetes.io/change-cause`.
