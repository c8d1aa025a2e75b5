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
  - |
    kubectl -n <namespace> apply -f - <<'END'
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: { name: <app> }
    spec:
      podSelector: { matchLabels: { app: <app> } }
      ingress:
        - ports: [{ port: <port> }]
          from:
            - podSelector: { matchLabels: { app: <other> } }
              namespaceSelector: { matchExpressions: [{ key: kubernetes.io/metadata.name, operator: NotIn, values: [<namespace>, <third>] }] }
    END
  - replace: "          podSelector"
    with: "        - podSelector"
