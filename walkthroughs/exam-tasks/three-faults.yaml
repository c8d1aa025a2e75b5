title: Repair a Deployment with several mistakes
items: [ckad/debugging]
lesson: debugging
minutes: 8
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  token: token
  word: token
start: |
  kubectl create namespace <namespace>
  kubectl -n <namespace> create secret generic <app>-login --from-literal=password=<token>
  kubectl -n <namespace> create configmap <app>-pages --from-literal=index.html=<word>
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
            image: ngnix:1.27
            env: [{ name: PASSWORD, valueFrom: { secretKeyRef: { name: <app>-login, key: pass } } }]
            volumeMounts: [{ name: pages, mountPath: /usr/share/nginx/html }]
        volumes: [{ name: pages, configMap: { name: <app>-page } }]
  END
text: |
  The Deployment `<app>` in the namespace `<namespace>` should run nginx 1.27, serve the pages of a ConfigMap, and have a password
  from a Secret.

  Make both pods run. Change only the Deployment.
goals:
  - title: Both pods are ready
    points: 2
    all:
      - object: deployment/<app>
        namespace: <namespace>
        where: object.spec.template.spec.containers[0].image.matches('(^|/)nginx:1[.]27([.-]|$)')
        wanted: the image nginx:1.27
      - { object: deployment/<app>, namespace: <namespace>, has: { status: { replicas: 2, updatedReplicas: 2, readyReplicas: 2 } } }
  - title: They serve the page
    points: 2
    all:
      - any:
          - { containerOf: deployment/<app>, namespace: <namespace>, mounts: { configMap: { name: <app>-pages } } }
          - containerOf: deployment/<app>
            namespace: <namespace>
            mounts: { projected: { sources: [{ configMap: { name: <app>-pages } }] } }
      - { request: http://localhost, from: deployment/<app>, namespace: <namespace>, is: <word> }
  - title: They have the password
    points: 1
    all:
      - object: deployment/<app>
        namespace: <namespace>
        has:
          spec: { template: { spec: { containers: [{ env: [{ name: PASSWORD, valueFrom: { secretKeyRef: { name: <app>-login } } }] }] } } }
      - run: kubectl -n <namespace> exec deployment/<app> -- printenv PASSWORD
        is: <token>
        about: PASSWORD in the container
  - title: The Secret and the ConfigMap are unchanged
    points: 0
    all:
      - { unchanged: secrets, namespace: <namespace> }
      - { unchanged: configmaps, namespace: <namespace> }
solution: |
  # The events name a ConfigMap that does not exist. Each further mistake shows only when the one before is repaired.
  kubectl -n <namespace> events --types=Warning
  # Compare the names and keys with the Deployment.
  kubectl -n <namespace> get configmaps
  kubectl -n <namespace> describe secret <app>-login
  kubectl -n <namespace> edit deployment <app> <<'DIFF'
  -key: pass
  +key: password
  @@
  -image: ngnix:1.27
  +image: nginx:1.27
  @@
  -name: <app>-page
  +name: <app>-pages
  DIFF
explanation: |
  The kubelet mounts volumes, pulls the image and then builds the environment. It reports only the first step that fails.
