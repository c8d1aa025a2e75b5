title: Update manifests with removed API versions
items: [ckad/deprecations]
lesson: fast-kubectl
minutes: 7
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  replicas: 2..4
start: |
  kubectl create namespace <namespace>
  mkdir -p /opt/course
  cat > /opt/course/<app>.yaml <<'END'
  apiVersion: extensions/v1beta1
  kind: Deployment
  metadata:
    name: <app>
    namespace: <namespace>
  spec:
    replicas: <replicas>
    template:
      metadata:
        labels: { app: <app> }
      spec:
        containers: [{ name: web, image: nginx:1.27 }]
  ---
  apiVersion: policy/v1beta1
  kind: PodDisruptionBudget
  metadata:
    name: <app>
    namespace: <namespace>
  spec:
    maxUnavailable: 1
    selector: { matchLabels: { app: <app> } }
  ---
  apiVersion: batch/v1beta1
  kind: CronJob
  metadata:
    name: <app>-report
    namespace: <namespace>
  spec:
    schedule: 0 6 * * 1
    jobTemplate:
      spec:
        template:
          spec:
            restartPolicy: Never
            containers: [{ name: report, image: busybox:1.36, command: [date] }]
  END
text: |
  `/opt/course/<app>.yaml` was written for an old version of Kubernetes.

  1. Update the file so that this cluster accepts all three objects, with their settings.
  2. Apply it.
goals:
  - title: The cluster accepts the file
    points: 2
    run: kubectl apply --dry-run=server -f /opt/course/<app>.yaml -o name
    contains: [deployment, poddisruptionbudget, cronjob]
    about: the objects that the cluster accepts from /opt/course/<app>.yaml
  - title: The Deployment runs
    points: 2
    all:
      - object: deployment/<app>
        namespace: <namespace>
        has: { spec: { template: { spec: { containers: [{ image: nginx:1.27 }] } } } }
      - { object: deployment/<app>, namespace: <namespace>, has: { spec: { template: { metadata: { labels: { app: <app> } } } } } }
      - object: deployment/<app>
        namespace: <namespace>
        has: { status: { replicas: <replicas>, updatedReplicas: <replicas>, readyReplicas: <replicas> } }
  - title: The other two objects exist
    points: 1
    all:
      - object: poddisruptionbudget/<app>
        namespace: <namespace>
        has: { spec: { maxUnavailable: 1, selector: { matchLabels: { app: <app> } } } }
      - { object: cronjob/<app>-report, namespace: <namespace>, has: { spec: { schedule: 0 6 * * 1 } } }
      - { containerOf: cronjob/<app>-report, namespace: <namespace>, image: busybox:1.36, command: date }
solution: |
  # The column APIVERSION has the versions that the cluster serves.
  kubectl api-resources | grep -E 'deployments|poddisruptionbudgets|cronjobs'
  vi /opt/course/<app>.yaml <<'DIFF'
  -apiVersion: extensions/v1beta1
  +apiVersion: apps/v1
  @@
   spec:
  +  selector: { matchLabels: { app: <app> } }
  @@
  -apiVersion: policy/v1beta1
  +apiVersion: policy/v1
  @@
  -apiVersion: batch/v1beta1
  +apiVersion: batch/v1
  DIFF
  kubectl apply -f /opt/course/<app>.yaml
explanation: |
  `kubectl api-resources` shows the version that the cluster serves for each kind. In `apps/v1`, a Deployment needs a selector.
