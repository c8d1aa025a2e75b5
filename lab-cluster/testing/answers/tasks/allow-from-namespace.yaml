right:
  - |
    kubectl -n <namespace> apply -f - <<'END'
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: { name: <app> }
    spec:
      podSelector: { matchLabels: { app: <app> } }
      ingress:
        - from:
            - namespaceSelector: { matchExpressions: [{ key: trusted, operator: Exists }] }
              podSelector: { matchLabels: { app: <other> } }
          ports: [{ port: <port> }]
    END
    kubectl label namespace <second> trusted=yes
wrong:
  - replace: "          podSelector"
    with: "        - podSelector"
