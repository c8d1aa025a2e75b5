title: Repair an Ingress that does not answer
items: [ckad/ingress, cka/repair-network]
lesson: ingress
minutes: 6
values:
  namespace: namespace
  app: app
  token: token
  port: 8000..8999
cluster: { kubernetes: "1.37", preset: managed, workers: 2 }
install: [ingress-nginx.yaml]
start: |
  kubectl create namespace <namespace>
  kubectl -n <namespace> create deployment <app> --image=hashicorp/http-echo:1.0 -- /http-echo -text=<token>
  kubectl -n <namespace> expose deployment <app> --name=<app>-web --port=<port> --target-port=5678
  kubectl -n <namespace> create ingress <app> --class=traefik --rule='<app>.example/*=<app>:80'
text: |
  The Ingress `<app>` in the namespace `<namespace>` should publish the Deployment `<app>` at `http://<app>.example/`. It has no address.

  1. Repair it. Change only the Ingress.
  2. Let it serve the host `www.<app>.example` in the same way.
goals:
  - title: The first host answers
    points: 3
    all:
      - object: ingress/<app>
        namespace: <namespace>
        has:
          spec:
            rules: [{ host: <app>.example, http: { paths: [{ backend: { service: { name: <app>-web, port: { number: <port> } } } }] } }]
      - { request: http://<app>.example/a, via: ingress/<app>, namespace: <namespace>, is: <token> }
  - title: The second host answers
    points: 2
    all:
      - object: ingress/<app>
        namespace: <namespace>
        has: { spec: { rules: [{ http: { paths: [{ backend: { service: { name: <app>-web, port: { number: <port> } } } }] } }] } }
      - { request: http://www.<app>.example/a, via: ingress/<app>, namespace: <namespace>, is: <token> }
      - { request: http://other.example/, via: ingress/<app>, namespace: <namespace>, status: 404 }
  - title: Only the Ingress has changed
    points: 0
    all:
      - { unchanged: services, namespace: <namespace> }
      - { unchanged: deployment/<app>, namespace: <namespace> }
      - { unchanged: ingressclasses }
solution: |
  # The Ingress names a class and a Service that do not exist.
  kubectl -n <namespace> describe ingress <app>
  kubectl -n <namespace> get ingressclasses,services
  kubectl -n <namespace> edit ingress <app> <<'DIFF'
  -ingressClassName: traefik
  +ingressClassName: nginx
  @@
           service:
  -          name: <app>
  +          name: <app>-web
             port:
  -            number: 80
  +            number: <port>
         path: /
         pathType: Prefix
  +- host: www.<app>.example
  +  http:
  +    paths:
  +    - backend:
  +        service:
  +          name: <app>-web
  +          port:
  +            number: <port>
  +      path: /
  +      pathType: Prefix
  DIFF
explanation: |
  A controller ignores Ingresses of other classes, so they get no address. A backend names a Service and a port of that Service.
