title: Publish a Service with a Gateway and a route
items: [cka/gateway]
lesson: gateway
minutes: 7
values:
  namespace: namespace
  app: app
  other: app
  colour: colour
  port: 8000..8999
cluster: { kubernetes: "1.37", preset: managed, workers: 2 }
install: [gateway-api]
start: |
  kubectl create namespace <namespace>
  kubectl -n <namespace> create deployment <app> --image=hashicorp/http-echo:1.0 -- /http-echo -text=from-<app>
  kubectl -n <namespace> create deployment <other> --image=hashicorp/http-echo:1.0 -- /http-echo -text=from-<other>
  for name in <app> <other>; do kubectl -n <namespace> expose deployment $name --port=<port> --target-port=5678; done
text: |
  In the namespace `<namespace>`:

  1. Create the Gateway `<colour>` with the cluster's GatewayClass. It listens for HTTP on port `80`.
  2. Create the HTTPRoute `<app>` for the host `<app>.example`. Requests with the header `X-Channel: beta` go to the Service
     `<other>`, and all others to the Service `<app>`.
goals:
  - title: The Gateway is programmed
    points: 1
    object: gateways.gateway.networking.k8s.io/<colour>
    namespace: <namespace>
    condition: Programmed
    has: { spec: { listeners: [{ protocol: HTTP, port: 80 }] } }
  - title: Requests for this host, and no other, reach <app>
    points: 2
    all:
      - object: httproutes.gateway.networking.k8s.io/<app>
        namespace: <namespace>
        has: { spec: { parentRefs: [{ name: <colour> }], rules: [{ backendRefs: [{ name: <app>, port: <port> }] }] } }
      - { request: http://<app>.example/a, via: gateway/<colour>, namespace: <namespace>, is: from-<app> }
      - { request: http://<app>.example/, via: gateway/<colour>, namespace: <namespace>, headers: { X-Channel: stable }, is: from-<app> }
      - { request: http://other.example/, via: gateway/<colour>, namespace: <namespace>, status: 404 }
  - title: Requests with the header reach <other>
    points: 2
    all:
      - object: httproutes.gateway.networking.k8s.io/<app>
        namespace: <namespace>
        has: { spec: { parentRefs: [{ name: <colour> }], rules: [{ backendRefs: [{ name: <other>, port: <port> }] }] } }
      - request: http://<app>.example/a
        via: gateway/<colour>
        namespace: <namespace>
        headers: { X-Channel: beta }
        is: from-<other>
solution: |
  # Look up the class, and the port of the Services.
  kubectl -n <namespace> get gatewayclasses,services
  kubectl -n <namespace> apply -f - <<'END'
  apiVersion: gateway.networking.k8s.io/v1
  kind: Gateway
  metadata: { name: <colour> }
  spec:
    gatewayClassName: kubelab
    listeners: [{ name: http, protocol: HTTP, port: 80 }]
  END
  kubectl -n <namespace> apply -f - <<'END'
  apiVersion: gateway.networking.k8s.io/v1
  kind: HTTPRoute
  metadata: { name: <app> }
  spec:
    parentRefs: [{ name: <colour> }]
    hostnames: [<app>.example]
    rules:
      - matches: [{ headers: [{ name: X-Channel, value: beta }] }]
        backendRefs: [{ name: <other>, port: <port> }]
      - backendRefs: [{ name: <app>, port: <port> }]
  END
explanation: |
  The Gateway opens the port, and the route attaches to it with `parentRefs`. Of two rules that match, the more specific one wins.
