namespace: argocd
limit: no web pages, Helm sources, hooks or ApplicationSets.
sample: |
  apiVersion: argoproj.io/v1alpha1
  kind: Application
  metadata: { name: guestbook, namespace: argocd, finalizers: [resources-finalizer.argocd.argoproj.io] }
  spec:
    project: default
    source: { repoURL: "https://github.com/argoproj/argocd-example-apps.git", path: guestbook, targetRevision: HEAD }
    destination: { server: "https://kubernetes.default.svc", namespace: guestbook }
    syncPolicy: { automated: { prune: true, selfHeal: true }, syncOptions: [CreateNamespace=true] }
expect:
  - application/guestbook -n argocd --for=jsonpath={.status.health.status}=Healthy
