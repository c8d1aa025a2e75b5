right:
  - |
    kubectl -n <namespace> apply -f - <<'END'
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: { name: <app>-egress }
    spec:
      podSelector: { matchLabels: { app: <app> } }
      policyTypes: [Egress]
      egress:
        - to: [{ podSelector: { matchExpressions: [{ key: app, operator: In, values: [<other>] }] } }]
          ports: [{ port: 80 }]
        - to:
            - namespaceSelector: {}
              podSelector: { matchLabels: { k8s-app: kube-dns } }
          ports: [{ port: 53, protocol: UDP }, { port: 53, protocol: TCP }]
    END
harmless:
  "kubectl apply: drop ports.protocol (2)": The field has this value by default.
