title: Route two paths of a host with an Ingress
items: [cka/ingress, ckad/ingress]
lesson: ingress
minutes: 6
values:
  namespace: namespace
  app: app
  other: app
  colour: colour
  port: 8000..8999
cluster: { kubernetes: "1.37", preset: managed, workers: 2 }
install: [ingress-nginx.yaml]
start: |
  kubectl create namespace <namespace>
  kubectl annotate ingressclass nginx ingressclass.kubernetes.io/is-default-class-
  kubectl -n <namespace> create deployment <app> --image=hashicorp/http-echo:1.0 -- /http-echo -text=from-<app>
  kubectl -n <namespace> create deployment <other> --image=hashicorp/http-echo:1.0 -- /http-echo -text=from-<other>
  kubectl -n <namespace> expose deployment <app> --port=<port> --target-port=5678
text: |
  The Deployments `<app>` and `<other>` in the namespace `<namespace>` listen on port `5678`. The cluster has an ingress controller.

  Create the Ingress `<colour>` for the host `<colour>.example`, and any Service that is missing.

  - `/<app>` and all paths below it lead to `<app>`.
  - Exactly `/status` leads to `<other>`.

  To test it, use `curl -H 'Host: <colour>.example'` with the address of the Ingress.
goals:
  - title: The prefix leads to <app>
    points: 2
    all:
      - { request: http://<colour>.example/<app>/list, via: ingress/<colour>, namespace: <namespace>, is: from-<app> }
      - { request: http://<colour>.example/<app>, via: ingress/<colour>, namespace: <namespace>, is: from-<app> }
      - { request: http://<colour>.example/elsewhere, via: ingress/<colour>, namespace: <namespace>, status: 404 }
  - title: Only the exact path leads to <other>
    points: 2
    all:
      - { request: http://<colour>.example/status, via: ingress/<colour>, namespace: <namespace>, is: from-<other> }
      - { request: http://<colour>.example/status/more, via: ingress/<colour>, namespace: <namespace>, status: 404 }
  - title: The rules name the host
    points: 1
    object: ingress/<colour>
    namespace: <namespace>
    where: object.spec.rules.all(rule, rule.host == '<colour>.example')
    wanted: the host <colour>.example in every rule
solution: |
  # No class is the default, and <other> has no Service.
  kubectl -n <namespace> get ingressclasses,services
  kubectl -n <namespace> expose deployment <other> --port=5678
  kubectl -n <namespace> create ingress <colour> --class=nginx --rule='<colour>.example/<app>*=<app>:<port>' --rule='<colour>.example/status=<other>:5678'
explanation: |
  Without a default IngressClass, an Ingress must name its class. In `kubectl create ingress`, a `*` at the end makes a path a prefix.
