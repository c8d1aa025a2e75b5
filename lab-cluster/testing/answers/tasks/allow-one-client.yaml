right:
  - |
    kubectl -n <namespace> apply -f - <<'END'
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: { name: deny-all }
    spec: { podSelector: {}, ingress: [] }
    END
    kubectl -n <namespace> apply -f - <<'END'
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: { name: <app>-access }
    spec:
      podSelector: { matchExpressions: [{ key: app, operator: In, values: [<app>] }] }
      ingress:
        - from: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: <namespace> } }, podSelector: { matchLabels: { app: <other> } } }]
          ports: [{ port: 6379 }]
    END
wrong:
  - replace: "{ matchLabels: { app: <app> } }"
    with: "{}"
harmless:
  "kubectl apply: drop spec.policyTypes": The field has this value by default.
