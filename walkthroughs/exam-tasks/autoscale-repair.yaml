title: Repair an autoscaler, and add a second metric
items: [cka/autoscaling]
lesson: autoscaling
minutes: 6
values:
  namespace: namespace
  app: app
  replicas: 2..4
  memory: [200Mi, 300Mi, 400Mi]
cluster: { kubernetes: "1.37", preset: managed, workers: 2 }
start: |
  kubectl create namespace <namespace>
  kubectl -n <namespace> apply -f - <<'END'
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: <app>, labels: { app: <app> } }
  spec:
    replicas: 1
    selector: { matchLabels: { app: <app> } }
    template:
      metadata: { labels: { app: <app> } }
      spec:
        containers: [{ name: web, image: nginx:1.27, resources: { requests: { cpu: 100m } } }]
  END
  kubectl -n <namespace> apply -f - <<'END'
  apiVersion: autoscaling/v2
  kind: HorizontalPodAutoscaler
  metadata: { name: <app> }
  spec:
    scaleTargetRef: { apiVersion: apps/v1, kind: StatefulSet, name: <app> }
    minReplicas: <replicas>
    maxReplicas: 6
    metrics: [{ type: Resource, resource: { name: cpu, target: { type: Utilization, averageUtilization: 80 } } }]
  END
text: |
  The HorizontalPodAutoscaler `<app>` in the namespace `<namespace>` should keep at least `<replicas>` pods of the application
  `<app>`, but only one runs.

  1. Repair the autoscaler.
  2. Let it also scale up when the pods use more than `<memory>` of memory on average. Its target for CPU stays.
goals:
  - title: The autoscaler has scaled the Deployment
    points: 3
    all:
      - { object: hpa/<app>, namespace: <namespace>, has: { spec: { scaleTargetRef: { kind: Deployment } } }, condition: ScalingActive }
      - object: deployment/<app>
        namespace: <namespace>
        has: { status: { replicas: <replicas>, updatedReplicas: <replicas>, readyReplicas: <replicas> } }
      - { unchanged: hpa/<app>, namespace: <namespace>, only: [minReplicas, maxReplicas] }
  - title: It has both metrics
    points: 2
    all:
      - object: hpa/<app>
        namespace: <namespace>
        has: { spec: { metrics: [{ resource: { name: cpu, target: { averageUtilization: 80 } } }] } }
      - object: hpa/<app>
        namespace: <namespace>
        where: >-
          object.spec.metrics.exists(m, m.resource.name == 'memory' && quantity(m.resource.target.averageValue) == quantity('<memory>'))
        wanted: a metric for memory with the averageValue <memory>
solution: |
  # The condition AbleToScale says that there is no such StatefulSet.
  kubectl -n <namespace> describe hpa <app>
  kubectl -n <namespace> edit hpa <app> <<'DIFF'
   metrics:
  +- type: Resource
  +  resource:
  +    name: memory
  +    target:
  +      type: AverageValue
  +      averageValue: <memory>
  @@
  -kind: StatefulSet
  +kind: Deployment
  DIFF
explanation: |
  The conditions of an autoscaler say why it does not scale. With several metrics, it follows the one that asks for the most pods.
