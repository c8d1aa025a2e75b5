title: Move a password into a Secret
items: [ckad/secrets, cka/configuration]
lesson: configmaps-and-secrets
minutes: 6
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  other: app
  person: person
  token: token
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
          - name: web
            image: nginx:1.27
            env: [{ name: DB_HOST, value: <other> }, { name: DB_USER, value: <person> }, { name: DB_PASSWORD, value: <token> }]
  END
text: |
  The Deployment `<app>` in the namespace `<namespace>` has credentials in its manifest.

  1. Store the values of `DB_USER` and `DB_PASSWORD` in the Secret `<app>-db`, under the keys `user` and `password`.
  2. Let the Deployment read both variables from the Secret. The container's environment stays the same.
goals:
  - title: The Secret has both values
    points: 2
    run: |
      kubectl -n <namespace> get secret <app>-db -o go-template='{{.data.user | base64decode | printf "%q"}} {{.data.password | base64decode | printf "%q"}}' | tr -d '"'
    about: the keys user and password of the Secret
    is: <person> <token>
  - title: The pod runs with the variables from the Secret
    points: 3
    all:
      - object: deployment/<app>
        namespace: <namespace>
        has:
          spec:
            template:
              spec:
                containers:
                  - env:
                      - { name: DB_HOST, value: <other> }
                      - { name: DB_USER, valueFrom: { secretKeyRef: { name: <app>-db, key: user } } }
                      - { name: DB_PASSWORD, valueFrom: { secretKeyRef: { name: <app>-db, key: password } } }
      - { unchanged: deployment/<app>, namespace: <namespace>, only: [env, envFrom], except: [DB_USER, DB_PASSWORD] }
      - { object: deployment/<app>, namespace: <namespace>, has: { status: { replicas: 1, updatedReplicas: 1, readyReplicas: 1 } } }
solution: |
  kubectl -n <namespace> create secret generic <app>-db --from-literal=user=<person> --from-literal=password=<token>
  kubectl -n <namespace> edit deployment <app> <<'DIFF'
   - name: DB_USER
  -  value: <person>
  +  valueFrom:
  +    secretKeyRef: { name: <app>-db, key: user }
   - name: DB_PASSWORD
  -  value: <token>
  +  valueFrom:
  +    secretKeyRef: { name: <app>-db, key: password }
  DIFF
explanation: |
  A variable has either `value` or `valueFrom`. `kubectl create secret` encodes the values for you.
