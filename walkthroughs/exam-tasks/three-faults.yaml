title: Repair a Deployment with several mistakes
items: [ckad/debugging]
lesson: debugging
minutes: 8
cluster: { kubernetes: latest }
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
  sleep 15
  kubectl -n <namespace> get secrets,configmaps -o custom-columns=:metadata.uid,:metadata.labels,:spec,:data,:rules,:subjects > /var/tmp/.before
text: |
  The Deployment `<app>` in the namespace `<namespace>` should run nginx 1.27, serve the pages of a ConfigMap, and have a password
  from a Secret.

  Make both pods run. Change only the Deployment.
goals:
  - title: Both pods are ready
    points: 2
    object: deployment/<app>
    namespace: <namespace>
    has: { status: { replicas: 2, updatedReplicas: 2, readyReplicas: 2 } }
  - title: They serve the page
    points: 2
    run: kubectl -n <namespace> exec deployment/<app> -- curl -s localhost
    is: <word>
  - title: They have the password
    points: 1
    run: kubectl -n <namespace> exec deployment/<app> -- printenv PASSWORD
    is: <token>
  - title: The Secret and the ConfigMap are unchanged
    points: 0
    run: |
      kubectl -n <namespace> get secrets,configmaps -o custom-columns=:metadata.uid,:metadata.labels,:spec,:data,:rules,:subjects |
        cmp - /var/tmp/.before
solution: |
  # Each mistake shows in the events only when the one before is repaired.
  kubectl -n <namespace> get configmaps,secrets
  kubectl -n <namespace> get deployment <app> -o yaml | sed 's/<app>-page$/&s/; s/ngnix/nginx/; s/key: pass$/key: password/' | kubectl replace -f -
explanation: |
  The kubelet mounts volumes, pulls the image and then builds the environment. It reports only the first step that fails.
