title: Mount a ServiceAccount's token only where it is needed
items: [ckad/service-accounts]
lesson: rbac
minutes: 7
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  other: app
  seconds: [1800, 3600, 7200]
start: |
  kubectl create namespace <namespace>
text: |
  In the namespace `<namespace>`:

  1. Create the ServiceAccount `<app>`. Its token must not be mounted into pods automatically.
  2. Create the Pod `<app>` with this ServiceAccount and the image `nginx:1.27`. Project a token for the audience `<other>` into the
     file `/var/run/identity/token`. The token expires after `<seconds>` seconds.
goals:
  - title: The ServiceAccount switches the automatic mount off
    points: 1
    object: serviceaccount/<app>
    namespace: <namespace>
    has: { automountServiceAccountToken: false }
  - title: The pod asks for this token
    points: 2
    object: pod/<app>
    namespace: <namespace>
    has:
      spec:
        serviceAccountName: <app>
        containers: [{ image: nginx:1.27 }]
        volumes: [{ projected: { sources: [{ serviceAccountToken: { audience: <other>, expirationSeconds: <seconds> } }] } }]
  - title: The container has this token and no other
    points: 2
    all:
      - run: kubectl -n <namespace> exec <app> -- grep -c . /var/run/identity/token
        about: the file /var/run/identity/token in the container
        wanted: a file with the token
      - run: kubectl -n <namespace> exec <app> -- sh -c 'ls /var/run/secrets/kubernetes.io/serviceaccount; true'
        about: the files that were mounted automatically
        lacks: token
solution: |
  kubectl -n <namespace> apply -f - <<'END'
  apiVersion: v1
  kind: ServiceAccount
  metadata: { name: <app> }
  automountServiceAccountToken: false
  END
  kubectl -n <namespace> apply -f - <<'END'
  apiVersion: v1
  kind: Pod
  metadata: { name: <app> }
  spec:
    serviceAccountName: <app>
    containers:
      - name: main
        image: nginx:1.27
        volumeMounts: [{ name: identity, mountPath: /var/run/identity }]
    volumes:
      - name: identity
        projected:
          sources:
            - serviceAccountToken: { path: token, audience: <other>, expirationSeconds: <seconds> }
  END
explanation: |
  A projected volume asks for a token with its own audience and lifetime. The kubelet renews the file before the token expires.
