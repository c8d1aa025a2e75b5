title: Decode a Secret, copy it, and mount one key
items: [ckad/secrets]
lesson: files-in-pods
minutes: 7
cluster: { kubernetes: "1.37" }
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
    all:
      - run: |
          kubectl -n <namespace> get secret <other>-api -o go-template='{{range $key, $value := .data}}{{$key}}={{base64decode $value}};{{end}}'
        about: the keys and values of the copy
        is: admin=<word>;key=<token>;
      - { unchanged: secret/<other>-api, namespace: <second> }
  - title: The pod has only that file, with this mode
    points: 3
    all:
      - any:
          - { containerOf: pod/<app>, namespace: <namespace>, image: nginx:1.27, mounts: { secret: { secretName: <other>-api } } }
          - containerOf: pod/<app>
            namespace: <namespace>
            image: nginx:1.27
            mounts: { projected: { sources: [{ secret: { name: <other>-api } }] } }
      - run: kubectl -n <namespace> exec <app> -- ls /etc/api
        about: the files in /etc/api
        is: token
      - run: kubectl -n <namespace> exec <app> -- cat /etc/api/token
        about: the content of /etc/api/token
        is: <token>
      - run: kubectl -n <namespace> exec <app> -- stat -L -c 0%a /etc/api/token
        about: the octal mode of /etc/api/token
        is: "0400"
solution: |
  kubectl -n <second> get secret <other>-api -o jsonpath='{.data.key}' | base64 -d > /opt/answers/key.txt
  kubectl -n <second> get secret <other>-api -o yaml > secret.yaml
  vi secret.yaml <<'DIFF'
  -namespace: <second>
  +namespace: <namespace>
  DIFF
  kubectl create -f secret.yaml
  kubectl -n <namespace> apply -f - <<'END'
  apiVersion: v1
  kind: Pod
  metadata: { name: <app> }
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
