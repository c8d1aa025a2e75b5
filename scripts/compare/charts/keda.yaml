limit: only the triggers cpu and memory scale.
sample: |
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: web }
  spec:
    selector: { matchLabels: { app: web } }
    template:
      metadata: { labels: { app: web } }
      spec: { containers: [{ name: web, image: nginx, resources: { requests: { cpu: 100m } } }] }
  ---
  apiVersion: keda.sh/v1alpha1
  kind: ScaledObject
  metadata: { name: web }
  spec: { scaleTargetRef: { name: web }, minReplicaCount: 2, triggers: [{ type: cpu, metricType: Utilization, metadata: { value: "50" } }] }
expect:
  - deployment/web --for=jsonpath={.status.readyReplicas}=2
