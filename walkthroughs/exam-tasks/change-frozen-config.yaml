title: Change an immutable ConfigMap, and let the pods use it
items: [cka/configuration, ckad/configmaps]
lesson: files-in-pods
minutes: 6
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  word: token
start: |
  kubectl create namespace <namespace>
  kubectl -n <namespace> apply -f - <<'END'
  apiVersion: v1
  kind: ConfigMap
  metadata: { name: <app>-env }
  immutable: true
  data: { LOG_LEVEL: debug, UPSTREAM: <word>.example }
  END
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
        containers: [{ name: web, image: nginx:1.27, envFrom: [{ configMapRef: { name: <app>-env } }] }]
  END
text: |
  The Deployment `<app>` in the namespace `<namespace>` gets its variables from the ConfigMap `<app>-env`.

  1. Change `LOG_LEVEL` in that ConfigMap to `warn`. Its name and its other keys stay, and it must be immutable afterwards.
  2. Make sure that all pods run with the new value.
goals:
  - title: The ConfigMap has the new value, and is immutable
    points: 2
    object: configmap/<app>-env
    namespace: <namespace>
    has: { immutable: true, data: { LOG_LEVEL: warn, UPSTREAM: <word>.example } }
  - title: Both pods have the new value
    points: 2
    run: |
      for pod in $(kubectl -n <namespace> get pods -l app=<app> -o name); do kubectl -n <namespace> exec $pod -- printenv LOG_LEVEL; done
    is: [warn, warn]
    about: LOG_LEVEL in each pod of <app>
  - title: The variables still come from the ConfigMap
    points: 0
    object: deployment/<app>
    namespace: <namespace>
    has: { spec: { template: { spec: { containers: [{ env: null, envFrom: [{ configMapRef: { name: <app>-env } }] }] } } } }
solution: |
  # The ConfigMap is immutable, so change a copy and replace it.
  kubectl -n <namespace> get configmap <app>-env -o yaml > config.yaml
  vi config.yaml <<'DIFF'
  -LOG_LEVEL: debug
  +LOG_LEVEL: warn
  DIFF
  kubectl replace --force -f config.yaml
  kubectl -n <namespace> rollout restart deployment/<app>
explanation: |
  An immutable ConfigMap can only be deleted and created again. Variables are read when a container starts, so the pods must be replaced.
