title: Attach a route of another namespace, and split its traffic
items: [cka/gateway]
lesson: gateway
minutes: 8
values:
  namespace: namespace
  second: namespace
  app: app
  colour: colour
  share: [{ old: 80, new: 20, ratio: 4 }, { old: 75, new: 25, ratio: 3 }, { old: 90, new: 10, ratio: 9 }]
cluster: { kubernetes: "1.37", preset: managed, workers: 2 }
install: [gateway-api]
start: |
  kubectl create namespace <namespace>
  kubectl create namespace <second>
  kubectl -n <second> apply -f - <<'END'
  apiVersion: gateway.networking.k8s.io/v1
  kind: Gateway
  metadata: { name: shared }
  spec:
    gatewayClassName: kubelab
    listeners:
      - name: http
        protocol: HTTP
        port: 80
        allowedRoutes: { namespaces: { from: Selector, selector: { matchLabels: { edge: <colour> } } } }
  END
  for version in v1 v2; do
    kubectl -n <namespace> create deployment <app>-$version --image=hashicorp/http-echo:1.0 -- /http-echo -text=$version
    kubectl -n <namespace> expose deployment <app>-$version --port=80 --target-port=5678
  done
  kubectl -n <namespace> apply -f - <<'END'
  apiVersion: gateway.networking.k8s.io/v1
  kind: HTTPRoute
  metadata: { name: <app> }
  spec:
    parentRefs: [{ name: shared }]
    hostnames: [<app>.example]
    rules: [{ backendRefs: [{ name: <app>-v1, port: 80 }] }]
  END
text: |
  The HTTPRoute `<app>` in the namespace `<namespace>` should use the Gateway `shared` of the namespace `<second>`, but gets no requests.

  1. Make it work. Do not change the Gateway.
  2. Send <share.old> % of its requests to the Service `<app>-v1`, and <share.new> % to `<app>-v2`.
goals:
  - title: The route answers through the Gateway
    points: 3
    all:
      - object: httproutes.gateway.networking.k8s.io/<app>
        namespace: <namespace>
        has: { spec: { parentRefs: [{ name: shared, namespace: <second> }] } }
      - { object: namespace/<namespace>, has: { metadata: { labels: { edge: <colour> } } } }
      - request: http://<app>.example/
        via: gateway/shared
        namespace: <second>
        matches: ^v[12]$
        wanted: the answer of <app>-v1 or <app>-v2
      - { unchanged: httproutes.gateway.networking.k8s.io/<app>, namespace: <namespace>, only: [hostnames] }
  - title: The weights give these shares
    points: 2
    object: httproutes.gateway.networking.k8s.io/<app>
    namespace: <namespace>
    where: >-
      object.spec.rules.all(r, size(r.backendRefs) == 2 && r.backendRefs.exists(a, a.name == '<app>-v1' && r.backendRefs.exists(b,
      b.name == '<app>-v2' && b.weight > 0 && a.weight == b.weight * <share.ratio>)))
    wanted: one rule with both Services, whose weights are <share.old> to <share.new>
    has: { spec: { rules: [{ backendRefs: [{ name: <app>-v1, port: 80 }, { name: <app>-v2, port: 80 }] }] } }
  - title: The Gateway is unchanged
    points: 0
    unchanged: gateways.gateway.networking.k8s.io/shared
    namespace: <second>
solution: |
  # The listener accepts routes only from namespaces with a certain label.
  kubectl -n <second> get gateway shared -o jsonpath='{.spec.listeners[0].allowedRoutes}'
  kubectl label namespace <namespace> edge=<colour>
  # Without a namespace, the route looks for the Gateway in its own.
  kubectl -n <namespace> edit httproute <app> <<'DIFF'
     name: shared
  +  namespace: <second>
  @@
  -  weight: 1
  +  weight: <share.old>
  +- name: <app>-v2
  +  port: 80
  +  weight: <share.new>
  DIFF
explanation: |
  Both sides must agree: the route names the Gateway with its namespace, and the listener allows the route's namespace.
