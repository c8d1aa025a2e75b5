title: Publish a Deployment on a node port
items: [cka/services, ckad/services]
lesson: load-balancers
minutes: 5
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  token: token
  port: 8000..8999
  nodePort: 30100..32000
start: |
  kubectl create namespace <namespace>
  kubectl -n <namespace> create deployment <app> --image=hashicorp/http-echo:1.0 --replicas=2 -- /http-echo -listen=:<port> -text=<token>
text: |
  The Deployment `<app>` in the namespace `<namespace>` listens on port `<port>`.

  1. Declare that port in its container, with the name `web`.
  2. Create the Service `<app>`. Its port `80` leads to the container's port by that name.
  3. The Service must also answer on port `<nodePort>` of every node.
goals:
  - title: The container declares the port
    points: 1
    object: deployment/<app>
    namespace: <namespace>
    has: { spec: { template: { spec: { containers: [{ ports: [{ name: web, containerPort: <port> }] }] } } } }
  - title: The Service leads to it by name
    points: 2
    all:
      - { object: service/<app>, namespace: <namespace>, has: { spec: { ports: [{ port: 80, targetPort: web }] } } }
      - { reach: service/<app>, namespace: <namespace>, port: 80, from: { object: node/node-1 } }
  - title: A node answers on the port
    points: 2
    all:
      - { object: service/<app>, namespace: <namespace>, has: { spec: { ports: [{ nodePort: <nodePort> }] } } }
      - { request: http://control-plane:<nodePort>, via: node/control-plane, is: <token> }
solution: |
  kubectl -n <namespace> edit deployment <app> <<'DIFF'
   name: http-echo
  +ports:
  +- name: web
  +  containerPort: <port>
  DIFF
  kubectl -n <namespace> apply -f - <<'END'
  apiVersion: v1
  kind: Service
  metadata: { name: <app> }
  spec:
    type: NodePort
    selector: { app: <app> }
    ports: [{ port: 80, targetPort: web, nodePort: <nodePort> }]
  END
explanation: |
  `kubectl expose` has no flag for the node port, so write a manifest or edit the Service afterwards. A named target port follows the container when its number changes.
