right:
  - |
    kubectl label namespace shop team=shop
    kubectl apply -f - <<'END'
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: { name: from-shop, namespace: data }
    spec:
      podSelector: { matchLabels: { app: db } }
      ingress: [{ from: [{ namespaceSelector: { matchLabels: { team: shop } }, podSelector: { matchLabels: { app: api } } }] }]
    END
wrong:
  - |
    kubectl -n data patch netpol db --type=merge -p '{"spec":{"ingress":[{"ports":[{"port":6379}],"from":[{"namespaceSelector":{"matchLabels":{"team":"shop"}},"podSelector":{"matchExpressions":[{"key":"app","operator":"NotIn","values":["blog"]}]}}]}]}}'
    kubectl label ns shop team=shop
  - replace: "name: shop\n"
    with: "name: shop\n+- podSelector: {}\n"
  - replace: "matchLabels:\n+      kubernetes.io/metadata.name: shop"
    with: "matchExpressions: [{ key: kubernetes.io/metadata.name, operator: NotIn, values: [test] }]"
