namespace: istio-system
needs: [istio-base]
limit: "no mesh: pods get no sidecar, and Istio's own kinds are only stored."
sample: |
  apiVersion: v1
  kind: Pod
  metadata: { name: web, labels: { sidecar.istio.io/inject: "true" } }
  spec: { containers: [{ name: web, image: nginx }] }
expect:
  - pod/web --for=condition=Ready
