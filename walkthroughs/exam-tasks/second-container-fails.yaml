title: Find out why the second container of a pod fails
items: [cka/logs, ckad/debugging]
lesson: debugging
minutes: 6
cluster: { kubernetes: latest }
values:
  namespace: namespace
  app: app
  token: token
  port: 8000..8999
start: |
  kubectl create namespace <namespace>
  kubectl -n <namespace> apply -f - <<'END'
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: <app>, labels: { app: <app> } }
  spec:
    replicas: 1
    selector: { matchLabels: { app: <app> } }
    template:
      metadata: { labels: { app: <app> } }
      spec:
        containers:
          - { name: api, image: hashicorp/http-echo:1.0, args: [-text=api] }
          - { name: status, image: hashicorp/http-echo:1.0, args: [-text=<token>] }
  END
  sleep 30
text: |
  The pod of the Deployment `<app>` in the namespace `<namespace>` never has both containers ready.

  1. Write the log of the failing container to `/opt/answers/error.log`.
  2. Repair the Deployment. `api` must answer on port `5678`, and `status` on port `<port>`. The image takes the option `-listen=:PORT`.
goals:
  - title: The file has the error
    points: 2
    file: /opt/answers/error.log
    contains: address already in use
  - title: Both containers answer
    points: 3
    all:
      - object: deployment/<app>
        namespace: <namespace>
        has: { status: { replicas: 1, updatedReplicas: 1, readyReplicas: 1 } }
      - { reach: pods, labels: app=<app>, namespace: <namespace>, port: 5678, from: { object: node/node-1 } }
      - { reach: pods, labels: app=<app>, namespace: <namespace>, port: <port>, from: { object: node/node-1 } }
      - object: deployment/<app>
        namespace: <namespace>
        has:
          spec:
            template:
              spec: { containers: [{ name: status, args: [-text=<token>] }] }
        where: object.spec.template.spec.containers.exists(c, c.name == 'status' && c.args.join(' ').contains(':<port>'))
solution: |
  kubectl -n <namespace> logs deployment/<app> -c status > /opt/answers/error.log
  kubectl -n <namespace> patch deployment <app> --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/1/args/-","value":"-listen=:<port>"}]'
explanation: |
  The containers of a pod share their ports. `containerPort` only documents a port; the program decides where it listens.
