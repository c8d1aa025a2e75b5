title: Configure a rolling update without lost capacity
items: [ckad/rollouts, cka/rollouts]
lesson: deployments
minutes: 5
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  surge: 1..2
  seconds: 5..9
  history: 3..6
start: |
  kubectl create namespace <namespace>
  kubectl -n <namespace> create deployment <app> --image=httpd:2.4.62 --replicas=4
  kubectl -n <namespace> patch deployment <app> -p '{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}'
  kubectl -n <namespace> rollout pause deployment/<app>
text: |
  Change the Deployment `<app>` in the namespace `<namespace>`:

  1. During an update, all 4 replicas stay available, with at most `<surge>` more. Give both limits as numbers of pods.
  2. A new pod counts as available after it has been ready for `<seconds>` seconds.
  3. The Deployment keeps `<history>` old revisions.
  4. Then update it to `httpd:2.4.63`. The rollout must complete.
goals:
  - title: The strategy keeps all replicas
    points: 2
    object: deployment/<app>
    namespace: <namespace>
    has: { spec: { strategy: { rollingUpdate: { maxSurge: <surge>, maxUnavailable: 0 } } } }
  - title: The delay and the history are set
    points: 1
    object: deployment/<app>
    namespace: <namespace>
    has: { spec: { minReadySeconds: <seconds>, revisionHistoryLimit: <history> } }
  - title: The rollout is complete, and used the new strategy
    points: 2
    all:
      - object: deployment/<app>
        namespace: <namespace>
        has: { spec: { template: { spec: { containers: [{ image: httpd:2.4.63 }] } } } }
      - { object: deployment/<app>, namespace: <namespace>, has: { spec: { paused: false } } }
      - { object: deployment/<app>, namespace: <namespace>, has: { status: { replicas: 4, updatedReplicas: 4, readyReplicas: 4 } } }
      # A ReplicaSet records replicas plus maxSurge whenever it is scaled. Recreate has no surge.
      - run: |
          kubectl -n <namespace> get replicasets -o jsonpath='{range .items[*]}{.spec.template.spec.containers[0].image} {.metadata.annotations.deployment\.kubernetes\.io/max-replicas}{"\n"}{end}' |
            awk '/2.4.62/ && $2 > 4 { rolled = 1 } END { print (rolled ? "a rolling update" : "all at once"); exit !rolled }'
        about: how the old pods were replaced
        wanted: a rolling update
        failed: The old pods were not replaced by a rolling update. Change the strategy before you roll out the new image.
solution: |
  kubectl -n <namespace> edit deployment <app> <<'DIFF'
  -revisionHistoryLimit: 10
  +revisionHistoryLimit: <history>
  +minReadySeconds: <seconds>
  @@
   strategy:
  -  type: Recreate
  +  rollingUpdate:
  +    maxSurge: <surge>
  +    maxUnavailable: 0
  +  type: RollingUpdate
  DIFF
  kubectl -n <namespace> set image deployment/<app> httpd=httpd:2.4.63
  # The Deployment is paused.
  kubectl -n <namespace> rollout resume deployment/<app>
  kubectl -n <namespace> rollout status deployment/<app>
explanation: |
  With `maxUnavailable: 0`, an old pod ends only when a new one is available. A paused Deployment accepts changes, but rolls none out.
earlier:
  0.7.0:
    goals[2].title: The rollout is complete
    goals[2].all[3]: null
