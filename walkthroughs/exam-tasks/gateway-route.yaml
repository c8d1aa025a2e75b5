title: Publish a Service with a Gateway and a route
items: [cka/gateway]
lesson: gateway
minutes: 7
values:
  namespace: namespace
  app: app
  other: app
  colour: colour
  token: token
  word: token
  port: 8000..8999
cluster: { kubernetes: latest, preset: managed, workers: 2 }
install: [gateway-api]
start: |
  kubectl create namespace <namespace>
  kubectl -n <namespace> create deployment <app> --image=hashicorp/http-echo:1.0 -- /http-echo -text=<token>
  kubectl -n <namespace> create deployment <other> --image=hashicorp/http-echo:1.0 -- /http-echo -text=<word>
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
  - title: Requests for this host, and no other, reach <app>
    points: 2
    run: |
      address=$(kubectl -n <namespace> get gateway <colour> -o jsonpath='{.status.addresses[0].value}')
      kubectl -n <namespace> get httproute <app> > /dev/null && curl -s -m 3 -H 'Host: <app>.example' $address/a && ! curl -sf -m 3 $address
    is: <token>
  - title: Requests with the header reach <other>
    points: 2
    run: |
      address=$(kubectl -n <namespace> get gateway <colour> -o jsonpath='{.status.addresses[0].value}')
      curl -s -m 3 -H 'Host: <app>.example' -H 'X-Channel: beta' $address/a
    is: <word>
solution: |
  kubectl get gatewayclasses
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
