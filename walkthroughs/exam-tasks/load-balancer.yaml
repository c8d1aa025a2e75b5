title: Publish an application on two ports of a load balancer
items: [cka/services, ckad/services]
lesson: load-balancers
minutes: 6
values:
  namespace: namespace
  app: app
  token: token
  port: 8000..8999
cluster: { kubernetes: "1.37", preset: managed, workers: 2 }
start: |
  kubectl create namespace <namespace>
  kubectl -n <namespace> apply -f - <<'END'
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: <app>, labels: { app: <app> } }
  spec:
    replicas: 2
    selector: { matchLabels: { app: <app> } }
    template:
      metadata: { labels: { app: <app> } }
      spec:
        containers:
          - { name: web, image: nginx:1.27 }
          - { name: metrics, image: hashicorp/http-echo:1.0, args: [-listen=:<port>, -text=<token>] }
  END
text: |
  The pods of the Deployment `<app>` in the namespace `<namespace>` serve pages on port `80` and metrics on port `<port>`.

  1. Create the Service `<app>` of type LoadBalancer. Its port `80` leads to the pages, and its port `9100` to the metrics.
  2. The pods must see the addresses of outside clients, and each client must stay with one pod.
  3. Write the Service's external address to `/opt/answers/address.txt`.
goals:
  - title: Both ports answer from outside
    points: 2
    all:
      - { request: http://<app>, via: service/<app>, namespace: <namespace>, contains: nginx }
      - { request: http://<app>:9100, via: service/<app>, namespace: <namespace>, is: <token> }
  - title: Clients keep their address and their pod
    points: 2
    object: service/<app>
    namespace: <namespace>
    has: { spec: { externalTrafficPolicy: Local, sessionAffinity: ClientIP } }
  - title: The file has the address
    points: 1
    file: /opt/answers/address.txt
    sameAs: kubectl -n <namespace> get service <app> -o jsonpath='{.status.loadBalancer.ingress[0].ip}'
solution: |
  kubectl -n <namespace> apply -f - <<'END'
  apiVersion: v1
  kind: Service
  metadata: { name: <app> }
  spec:
    type: LoadBalancer
    externalTrafficPolicy: Local
    sessionAffinity: ClientIP
    selector: { app: <app> }
    ports:
      - { name: web, port: 80 }
      - { name: metrics, port: 9100, targetPort: <port> }
  END
  kubectl -n <namespace> wait service/<app> --for=jsonpath='{.status.loadBalancer.ingress}' --timeout=90s
  kubectl -n <namespace> get service <app> -o jsonpath='{.status.loadBalancer.ingress[0].ip}' > /opt/answers/address.txt
explanation: |
  With `externalTrafficPolicy: Local`, a node passes requests only to its own pods, and so need not replace the client's address.
  Several ports need names.
