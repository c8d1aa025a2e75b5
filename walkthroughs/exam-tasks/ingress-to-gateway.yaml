title: Move an Ingress with TLS to the Gateway API
items: [cka/gateway]
lesson: gateway
minutes: 10
values:
  namespace: namespace
  app: app
  colour: colour
  token: token
  word: token
  port: 8000..8999
cluster: { kubernetes: "1.37", preset: managed, workers: 2 }
install: [gateway-api]
start: |
  kubectl create namespace <namespace>
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 90 -subj /CN=<app>.example \
    -addext subjectAltName=DNS:<app>.example -keyout /tmp/key -out /var/tmp/.site.crt
  kubectl -n <namespace> create secret tls <word> --cert=/var/tmp/.site.crt --key=/tmp/key
  rm /tmp/key
  kubectl -n <namespace> create deployment <app> --image=hashicorp/http-echo:1.0 -- /http-echo -text=<token>
  kubectl -n <namespace> expose deployment <app> --port=<port> --target-port=5678
  kubectl -n <namespace> create ingress <app> --rule='<app>.example/<colour>*=<app>:<port>,tls=<word>'
text: |
  Replace the Ingress `<app>` in the namespace `<namespace>`.

  1. Create the Gateway `<app>` of the class `kubelab`. Its listener serves HTTPS on port `443`, with the host and the certificate of the Ingress.
  2. Create the HTTPRoute `<app>` with the same routing as the Ingress.
  3. Delete the Ingress.
goals:
  - title: The Gateway has the listener
    points: 2
    object: gateways.gateway.networking.k8s.io/<app>
    namespace: <namespace>
    has: { spec: { listeners: [{ protocol: HTTPS, port: 443, tls: { certificateRefs: [{ name: <word> }] }, hostname: <app>.example }] } }
    condition: Programmed
  - title: It routes as the Ingress did
    points: 3
    all:
      - object: httproutes.gateway.networking.k8s.io/<app>
        namespace: <namespace>
        has: { spec: { parentRefs: [{ name: <app> }], rules: [{ backendRefs: [{ name: <app>, port: <port> }] }] } }
      - { request: https://<app>.example/<colour>/a, via: gateway/<app>, namespace: <namespace>, ca: /var/tmp/.site.crt, is: <token> }
      - { request: https://<app>.example/, via: gateway/<app>, namespace: <namespace>, status: 404 }
  - title: The route has replaced the Ingress
    points: 1
    all:
      - { object: httproutes.gateway.networking.k8s.io/<app>, namespace: <namespace> }
      - { object: ingress/<app>, namespace: <namespace>, count: 0 }
solution: |
  # Note the host, the Secret, the path and the backend.
  kubectl -n <namespace> describe ingress <app>
  kubectl -n <namespace> apply -f - <<'END'
  apiVersion: gateway.networking.k8s.io/v1
  kind: Gateway
  metadata: { name: <app> }
  spec:
    gatewayClassName: kubelab
    listeners:
      - { name: https, protocol: HTTPS, port: 443, hostname: <app>.example, tls: { certificateRefs: [{ name: <word> }] } }
  END
  kubectl -n <namespace> apply -f - <<'END'
  apiVersion: gateway.networking.k8s.io/v1
  kind: HTTPRoute
  metadata: { name: <app> }
  spec:
    parentRefs: [{ name: <app> }]
    hostnames: [<app>.example]
    rules:
      - matches: [{ path: { type: PathPrefix, value: /<colour> } }]
        backendRefs: [{ name: <app>, port: <port> }]
  END
  kubectl -n <namespace> delete ingress <app>
explanation: |
  The TLS settings of an Ingress move to a listener of the Gateway. Its rules move to the route.
