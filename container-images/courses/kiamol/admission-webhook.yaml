# One webhook rejects pods that mount their token, and another makes pods run as a user other than root.
image: kiamol/ch16-admission-webhook
describedTags: [latest]
sizeMB: 55
ports: [8080]
portFrom: [PORT]
memory: 30Mi
stop: ignored
page: |
  This server only answers admission reviews.
requestLog: "{method} {path}"
webhooks:
  - path: /validate
    if: "!has(object.spec.automountServiceAccountToken) || object.spec.automountServiceAccountToken"
    deny: the pod must set automountServiceAccountToken to false
    code: 400
  - path: /mutate
    if: "!has(object.spec.securityContext) || !has(object.spec.securityContext.runAsNonRoot)"
    patch: { spec: { securityContext: { runAsNonRoot: true } } }
