title: Repair an Ingress that does not answer
items: [ckad/ingress, cka/repair-network]
lesson: ingress
minutes: 6
values:
  namespace: namespace
  app: app
  token: token
  port: 8000..8999
cluster: { kubernetes: latest, preset: managed, workers: 2 }
install: [ingress-nginx.yaml]
start: |
  kubectl create namespace <namespace>
  kubectl -n <namespace> create deployment <app> --image=hashicorp/http-echo:1.0 -- /http-echo -text=<token>
  kubectl -n <namespace> expose deployment <app> --name=<app>-web --port=<port> --target-port=5678
  kubectl -n <namespace> create ingress <app> --class=traefik --rule='<app>.example/*=<app>:80'
  sleep 15
  kubectl -n <namespace> get services -o custom-columns=:metadata.uid,:metadata.labels,:spec,:data,:rules,:subjects > /var/tmp/.before
text: |
  The Ingress `<app>` in the namespace `<namespace>` should publish the Deployment `<app>` at `http://<app>.example/`. It has no address.

  1. Repair it. Change only the Ingress.
  2. Let it serve the host `www.<app>.example` in the same way.
goals:
  - title: The first host answers
    points: 3
    run: |
      curl -s -m 3 -H 'Host: <app>.example' $(kubectl -n <namespace> get ingress <app> -o jsonpath='{.status.loadBalancer.ingress[0].ip}')/a
    is: <token>
  - title: The second host answers
    points: 2
    run: |
      curl -s -m 3 -H 'Host: www.<app>.example' $(kubectl -n <namespace> get ingress <app> -o jsonpath='{.status.loadBalancer.ingress[0].ip}')/a
    is: <token>
  - title: The Services are unchanged
    points: 0
    run: |
      kubectl -n <namespace> get services -o custom-columns=:metadata.uid,:metadata.labels,:spec,:data,:rules,:subjects |
        cmp - /var/tmp/.before
solution: |
  kubectl -n <namespace> get ingressclasses,services
  kubectl -n <namespace> create ingress <app> --class=nginx --rule='<app>.example/*=<app>-web:<port>' --rule='www.<app>.example/*=<app>-web:<port>' \
    --dry-run=client -o yaml | kubectl -n <namespace> replace -f -
explanation: |
  A controller ignores Ingresses of other classes, so they get no address. A backend names a Service and a port of that Service.
