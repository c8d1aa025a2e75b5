title: Find out why the second container of a pod fails
items: [cka/logs, ckad/debugging]
lesson: debugging
minutes: 6
cluster: { kubernetes: "1.37" }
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
  2. Repair the Deployment. `api` must answer on port `5678`, and `status` on port `<port>`. Both must keep the text that they serve.
     The image takes the option `-listen=:PORT`.
goals:
  - title: The file has the error
    points: 2
    file: /opt/answers/error.log
    contains: address already in use
  - title: Both containers answer
    points: 3
    all:
      - { object: deployment/<app>, namespace: <namespace>, has: { status: { replicas: 1, updatedReplicas: 1, readyReplicas: 1 } } }
      - run: ssh -n node-1 curl -sS -m 3 $(kubectl -n <namespace> get pods -l app=<app> -o jsonpath='{.items[0].status.podIP}'):5678
        about: the answer of the pod on port 5678
        is: api
      - run: ssh -n node-1 curl -sS -m 3 $(kubectl -n <namespace> get pods -l app=<app> -o jsonpath='{.items[0].status.podIP}'):<port>
        about: the text that status serves on port <port>, which its option -text sets
        is: <token>
solution: |
  # The container named status has restarts, and its log says that its port is taken.
  kubectl -n <namespace> describe pods
  kubectl -n <namespace> logs deployment/<app> -c status > /opt/answers/error.log
  kubectl -n <namespace> edit deployment <app> <<'DIFF'
   - -text=<token>
  +- -listen=:<port>
  DIFF
explanation: |
  The containers of a pod share their ports. `containerPort` only documents a port; the program decides where it listens.
