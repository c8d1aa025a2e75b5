right:
  - |
    kubectl -n <namespace> describe ingress <app>
    kubectl -n <namespace> apply -f - <<'END'
    apiVersion: gateway.networking.k8s.io/v1
    kind: Gateway
    metadata: { name: <app> }
    spec:
      gatewayClassName: kubelab
      listeners:
        - { name: https, protocol: HTTPS, port: 443, hostname: <app>.example, tls: { mode: Terminate, certificateRefs: [{ kind: Secret, name: <word> }] } }
    END
    kubectl -n <namespace> apply -f - <<'END'
    apiVersion: gateway.networking.k8s.io/v1
    kind: HTTPRoute
    metadata: { name: <app> }
    spec:
      parentRefs: [{ sectionName: https, name: <app> }]
      rules:
        - matches: [{ path: { value: /<colour> } }]
          backendRefs: [{ name: <app>, port: <port> }]
    END
    kubectl -n <namespace> delete ingress <app>
wrong:
  - replace: PathPrefix
    with: Exact
harmless:
  "kubectl apply: drop path.type": The field has this value by default.
