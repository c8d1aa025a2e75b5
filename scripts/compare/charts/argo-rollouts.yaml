limit: steps, pauses and analysis are skipped.
sample: |
  apiVersion: argoproj.io/v1alpha1
  kind: Rollout
  metadata: { name: web }
  spec:
    replicas: 2
    strategy: { canary: {} }
    selector: { matchLabels: { app: web } }
    template:
      metadata: { labels: { app: web } }
      spec: { containers: [{ name: web, image: nginx }] }
expect:
  - rollout/web --for=jsonpath={.status.phase}=Healthy
