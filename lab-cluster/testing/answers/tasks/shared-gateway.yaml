right:
  - |
    kubectl -n <second> get gateway shared -o jsonpath='{.spec.listeners[0].allowedRoutes}'
    kubectl label namespace <namespace> edge=<colour>
    kubectl -n <namespace> patch httproute <app> --type=merge -p '
    spec:
      parentRefs: [{ name: shared, sectionName: http, namespace: <second> }]
      rules:
        - backendRefs:
            - { name: <app>-v1, port: 80, weight: <share.ratio> }
            - { name: <app>-v2, port: 80 }'
