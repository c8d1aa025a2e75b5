title: Find the last revision that worked, and return to it
items: [ckad/rollouts]
lesson: deployments
minutes: 6
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  token: token
  plan: [{ modes: fast safe turbo eco, revision: 3, mode: safe }, { modes: safe turbo eco max, revision: 2, mode: safe }]
start: |
  kubectl create namespace <namespace>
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
        terminationGracePeriodSeconds: 1
        containers:
          - name: main
            image: busybox:1.36
            command: [sleep, "86400"]
            env: [{ name: MODE, value: plain }]
  END
  for mode in <plan.modes>; do
    sleep 15
    kubectl -n <namespace> set env deployment/<app> MODE=$mode BUILD=<token>-$mode
  done
text: |
  The Deployment `<app>` in the namespace `<namespace>` has had five releases. Only the one with `MODE=<plan.mode>` gave right results.

  1. Write the number of that revision to `/opt/answers/revision.txt`.
  2. Return to that release, with all its settings.
  3. Then pause the Deployment, so that no further change is rolled out.
goals:
  - title: The file has the revision
    points: 1
    file: /opt/answers/revision.txt
    is: <plan.revision>
  - title: The pods run that release
    points: 3
    all:
      - object: deployment/<app>
        namespace: <namespace>
        has:
          spec:
            template:
              spec: { containers: [{ env: [{ name: MODE, value: <plan.mode> }, { name: BUILD, value: <token>-<plan.mode> }] }] }
      - { object: deployment/<app>, namespace: <namespace>, has: { status: { replicas: 2, updatedReplicas: 2, readyReplicas: 2 } } }
  - title: The Deployment is paused
    points: 1
    object: deployment/<app>
    namespace: <namespace>
    has: { spec: { paused: true } }
solution: |
  # The history shows the variables of each revision.
  for revision in 1 2 3 4 5; do kubectl -n <namespace> rollout history deployment/<app> --revision=$revision | grep -E 'revision|MODE'; done
  echo <plan.revision> > /opt/answers/revision.txt
  kubectl -n <namespace> rollout undo deployment/<app> --to-revision=<plan.revision>
  kubectl -n <namespace> rollout status deployment/<app>
  kubectl -n <namespace> rollout pause deployment/<app>
explanation: |
  `rollout history --revision` shows the template of a revision. A rollback gives that revision a new number, so note the old one first.
