title: Repair two Services that do not answer
items: [cka/repair-network, ckad/services]
lesson: services
minutes: 6
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  other: app
  port: 8000..8999
start: |
  kubectl create namespace <namespace>
  kubectl -n <namespace> create deployment <app> --image=nginx:1.27 --replicas=2
  kubectl -n <namespace> create deployment <other> --image=hashicorp/http-echo:1.0 -- /http-echo -listen=:<port> -text=ok
  kubectl -n <namespace> apply -f - <<'END'
  apiVersion: v1
  kind: Service
  metadata: { name: <app> }
  spec: { selector: { app: <app>, tier: web }, ports: [{ port: 80 }] }
  END
  kubectl -n <namespace> expose deployment <other> --port=80 --target-port=5678
  kubectl -n <namespace> run client --image=busybox:1.36 -- sleep 86400
text: |
  In the namespace `<namespace>`, the Pod `client` gets no answer from port 80 of the Services `<app>` and `<other>`.

  Each Service must lead to the Deployment with its name. Do not change the Deployments or their pods.
goals:
  - title: <app> answers
    points: 2
    all:
      - run: |
          kubectl -n <namespace> get endpointslices -l kubernetes.io/service-name=<app> -o jsonpath='{.items[*].endpoints[*].targetRef.name}' | tr ' ' '\n'
        about: the pods behind the Service <app>
        contains: <app>-
        lacks: [<other>-, client]
      - { request: http://<app>, from: pod/client, namespace: <namespace>, contains: nginx }
  - title: <other> answers
    points: 2
    request: http://<other>
    from: pod/client
    namespace: <namespace>
    is: ok
  - title: The Deployments and pods are unchanged
    points: 0
    all:
      - { unchanged: deployments, namespace: <namespace> }
      - { object: pods, namespace: <namespace>, labels: tier, count: 0 }
solution: |
  # <app> has no endpoints: its selector has a label that the pods lack.
  kubectl -n <namespace> describe service <app>
  kubectl -n <namespace> get pods --show-labels
  kubectl -n <namespace> set selector service <app> app=<app>
  # <other> has an endpoint, but its log shows that it listens on another port.
  kubectl -n <namespace> logs deployment/<other>
  kubectl -n <namespace> edit service <other> <<'DIFF'
  -targetPort: 5678
  +targetPort: <port>
  DIFF
explanation: |
  A Service without endpoints has a wrong selector, or no ready pod. A refused connection to an endpoint points to the target port.
