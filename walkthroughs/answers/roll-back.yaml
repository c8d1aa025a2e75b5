title: How do I roll back a bad release?
topic: tasks
asked:
  - Go back to the old version
  - Roll back a Deployment to the previous version
  - Rollback
  - Revert or undo a Deployment
  - kubectl rollout undo
  - Does a failed rollout roll back automatically?
text: |
  You've released a new version, and it's broken. Kubernetes won't go back by itself, even if the new pods never get ready. But a Deployment remembers its earlier versions, so going back takes one command:

  ```sh
  kubectl rollout undo deployment web
  ```

  That's an ordinary rollout, with the previous pod template as its goal. To go further back, list the revisions with `kubectl rollout history deployment web`, and add `--to-revision=NUMBER`. By default, the last ten are kept.

  Only the pod template goes back: the image, the variables, the probes and so on. If the release also changed a ConfigMap or your database, you have to undo that yourself.

  And remember your file. It still describes the broken version, so the next `kubectl apply` would release it again. If your manifests are in Git, the tidiest way to roll back is to revert the commit and apply that.
docs:
  title: Deployments
  url: https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#rolling-back-a-deployment
lesson: deployments
example:
  inside: deployment/web whole
  start: |
    kubectl create deployment web --image=nginx:1.27 --replicas=2
    kubectl rollout status deployment web
    kubectl set image deployment/web nginx=ngnix:1.28
    sleep 10
  situation: The new version's image has a typo, so its first pod can't start. The old pods are still serving.
  look: kubectl get pods
  before: ErrImagePull|ImagePullBackOff
  change:
    say: "Go back:"
    run: kubectl rollout undo deployment web
  goal:
    title: All pods run the old version
    object: deployment/web
    has: { spec: { template: { spec: { containers: [{ image: "nginx:1.27" }] } } } }
    rolledOut: true
  after: AGE\n(\S+ +1/1[^\n]*\n){2}(?!.)
  explanation: The old pods never stopped, so the rollback only had to remove the broken one.
claims:
  - that: a rollback is a new revision
    run: kubectl rollout history deployment web
    prints: "^2 .*^3 "
