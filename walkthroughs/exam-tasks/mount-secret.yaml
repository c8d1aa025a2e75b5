title: Decode a Secret, copy it, and mount one key
items: [ckad/secrets]
lesson: configmaps-and-secrets
minutes: 7
cluster: { kubernetes: latest }
values:
  namespace: namespace
  second: namespace
  app: app
  other: app
  token: token
  word: token
start: |
  kubectl create namespace <namespace>
  kubectl create namespace <second>
  kubectl -n <second> create secret generic <other>-api --from-literal=key=<token> --from-literal=admin=<word>
text: |
  The namespace `<second>` has the Secret `<other>-api`.

  1. Write the decoded value of its key `key` to `/opt/answers/key.txt`.
  2. Copy the Secret, with its name and all keys, into the namespace `<namespace>`.
  3. Create the Pod `<app>` there, with the image `nginx:1.27`. The folder `/etc/api` has only the key `key`, as the file `token`
     with the mode `0400`.
goals:
  - title: The file has the value
    points: 1
    file: /opt/answers/key.txt
    is: <token>
  - title: The copy has all keys
    points: 1
    run: kubectl -n <namespace> get secret <other>-api -o jsonpath='{.data}'
    sameAs: kubectl -n <second> get secret <other>-api -o jsonpath='{.data}'
  - title: The pod has only that file, with this mode
    points: 3
    run: kubectl -n <namespace> exec <app> -- sh -c 'ls /etc/api; stat -L -c %a /etc/api/token; cat /etc/api/token'
    is: [token, "400", <token>]
solution: |
  kubectl -n <second> get secret <other>-api -o jsonpath='{.data.key}' | base64 -d > /opt/answers/key.txt
  kubectl -n <second> get secret <other>-api -o yaml | sed 's/namespace: <second>/namespace: <namespace>/' | kubectl create -f -
  kubectl -n <namespace> apply -f - <<'END'
  apiVersion: v1
  kind: Pod
  metadata: { name: <app>, labels: { app: <app> } }
  spec:
    containers:
      - name: main
        image: nginx:1.27
        volumeMounts: [{ name: api, mountPath: /etc/api }]
    volumes:
      - name: api
        secret: { secretName: <other>-api, defaultMode: 0400, items: [{ key: key, path: token }] }
  END
explanation: |
  A pod can use only the Secrets of its own namespace. `items` chooses keys, and names their files.
