title: Update manifests with removed API versions
items: [ckad/deprecations]
lesson: deployments
minutes: 7
cluster: { kubernetes: latest }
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
  - title: The Deployment runs
    points: 2
    object: deployment/<app>
    namespace: <namespace>
    has: { status: { replicas: <replicas>, updatedReplicas: <replicas>, readyReplicas: <replicas> } }
  - title: The other two objects exist
    points: 1
    all:
      - object: poddisruptionbudget/<app>
        namespace: <namespace>
        has: { spec: { maxUnavailable: 1 } }
      - object: cronjob/<app>-report
        namespace: <namespace>
        has: { spec: { schedule: 0 6 * * 1 } }
solution: |
  kubectl api-resources | grep -E 'deployments|poddisruptionbudgets|cronjobs'
  sed -i -e 's,extensions/v1beta1,apps/v1,; s,/v1beta1,/v1,' \
    -e 's/^  replicas:.*/&\n  selector: { matchLabels: { app: <app> } }/' /opt/course/<app>.yaml
  kubectl apply -f /opt/course/<app>.yaml
explanation: |
  `kubectl api-resources` shows the version that the cluster serves for each kind. In `apps/v1`, a Deployment needs a selector.
