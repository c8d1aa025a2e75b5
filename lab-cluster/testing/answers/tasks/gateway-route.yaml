right:
  - |
    kubectl get gatewayclasses
    kubectl -n <namespace> apply -f - <<'END'
    apiVersion: gateway.networking.k8s.io/v1
    kind: Gateway
    metadata: { name: <colour> }
    spec:
      gatewayClassName: kubelab
      listeners: [{ name: http, protocol: HTTP, port: 80, hostname: <app>.example }]
    END
    kubectl -n <namespace> apply -f - <<'END'
    apiVersion: gateway.networking.k8s.io/v1
    kind: HTTPRoute
    metadata: { name: <app> }
    spec:
      parentRefs: [{ name: <colour>, sectionName: http }]
      rules:
        - matches: [{ headers: [{ name: x-channel, value: beta }] }]
          backendRefs: [{ name: <other>, port: <port> }]
        - backendRefs: [{ name: <app>, port: <port> }]
    END
