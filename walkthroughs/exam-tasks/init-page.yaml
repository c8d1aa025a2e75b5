title: Prepare a file in an init container
items: [ckad/multi-container]
lesson: sidecars
minutes: 6
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  word: token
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
          - name: web
            image: nginx:1.27
            volumeMounts: [{ name: pages, mountPath: /usr/share/nginx/html }]
        volumes: [{ name: pages, emptyDir: {} }]
  END
  kubectl -n <namespace> expose deployment <app> --port=80
  kubectl -n <namespace> run client --image=busybox:1.36 -- sleep 86400
text: |
  The Deployment `<app>` in the namespace `<namespace>` serves an empty volume.

  1. Add the init container `prepare` with the image `busybox:1.36`. It writes `<word>` into the file `index.html` of that volume.
  2. Request the Service `<app>` from the Pod `client`, and write the page to `/opt/answers/page.txt`.
goals:
  - title: The init container exists
    points: 1
    all:
      - object: deployment/<app>
        namespace: <namespace>
        has: { spec: { template: { spec: { initContainers: [{ name: prepare, image: busybox:1.36 }] } } } }
      - { containerOf: deployment/<app>, namespace: <namespace>, name: prepare, mounts: { name: pages } }
  - title: The Service serves the page
    points: 3
    all:
      - run: |
          kubectl -n <namespace> get deployment <app> -o jsonpath='{.spec.template.spec.initContainers[*].command[*]} {.spec.template.spec.initContainers[*].args[*]}'
        about: the command of the init container
        contains: index.html
      - { object: deployment/<app>, namespace: <namespace>, has: { status: { replicas: 2, updatedReplicas: 2, readyReplicas: 2 } } }
      - { request: http://<app>, from: pod/client, namespace: <namespace>, is: <word> }
  - title: The file has the page
    points: 1
    file: /opt/answers/page.txt
    is: <word>
solution: |
  kubectl -n <namespace> edit deployment <app> <<'DIFF'
   dnsPolicy: ClusterFirst
  +initContainers:
  +- name: prepare
  +  image: busybox:1.36
  +  command: [sh, -c, "echo <word> > /pages/index.html"]
  +  volumeMounts:
  +  - { name: pages, mountPath: /pages }
  DIFF
  kubectl -n <namespace> rollout status deployment/<app>
  sleep 5
  kubectl -n <namespace> exec client -- wget -qO- <app> > /opt/answers/page.txt
explanation: |
  An init container ends before the others start. What it writes into a volume stays there for them.
