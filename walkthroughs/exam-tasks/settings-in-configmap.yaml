title: Pass settings as variables and as a file
items: [ckad/configmaps, cka/configuration]
lesson: files-in-pods
minutes: 7
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  colour: colour
  word: token
  replicas: 2..4
start: |
  kubectl create namespace <namespace>
  mkdir -p /opt/course
  printf 'workers=<replicas>\nregion=<word>\n' > /opt/course/settings.ini
  kubectl -n <namespace> create deployment <app> --image=nginx:1.27
text: |
  1. Create the ConfigMap `<app>-config` in the namespace `<namespace>`. The key `theme` has the value `<colour>`. The key `app.ini`
     has the content of `/opt/course/settings.ini`.
  2. In the Deployment `<app>`, set the variable `APP_THEME` from the key `theme`.
  3. Mount the key `app.ini` as the file `/etc/nginx/app.ini`. The other files of `/etc/nginx` must stay visible.
goals:
  - title: The ConfigMap has both keys
    points: 1
    object: configmap/<app>-config
    namespace: <namespace>
    has: { data: { theme: <colour> } }
    where: object.data['app.ini'].trim() == 'workers=<replicas>\nregion=<word>'
    wanted: the key app.ini with the content of settings.ini
  - title: The variable comes from the ConfigMap
    points: 2
    all:
      - object: deployment/<app>
        namespace: <namespace>
        has:
          spec:
            template:
              spec: { containers: [{ env: [{ name: APP_THEME, valueFrom: { configMapKeyRef: { name: <app>-config, key: theme } } }] }] }
      - { object: deployment/<app>, namespace: <namespace>, has: { status: { replicas: 1, updatedReplicas: 1, readyReplicas: 1 } } }
  - title: The container has the file beside the others
    points: 2
    all:
      - any:
          - containerOf: deployment/<app>
            namespace: <namespace>
            mounts: { configMap: { name: <app>-config } }
            at: /etc/nginx/app.ini
          - containerOf: deployment/<app>
            namespace: <namespace>
            mounts: { projected: { sources: [{ configMap: { name: <app>-config } }] } }
            at: /etc/nginx/app.ini
      - run: kubectl -n <namespace> exec deployment/<app> -- cat /etc/nginx/app.ini
        about: the file /etc/nginx/app.ini in the container
        is: [workers=<replicas>, region=<word>]
solution: |
  kubectl -n <namespace> create configmap <app>-config --from-literal=theme=<colour> --from-file=app.ini=/opt/course/settings.ini
  kubectl -n <namespace> edit deployment <app> <<'DIFF'
   name: nginx
  +env:
  +- name: APP_THEME
  +  valueFrom:
  +    configMapKeyRef: { name: <app>-config, key: theme }
  +volumeMounts:
  +- name: config
  +  mountPath: /etc/nginx/app.ini
  +  subPath: app.ini
  @@
   dnsPolicy: ClusterFirst
  +volumes:
  +- name: config
  +  configMap: { name: <app>-config }
  DIFF
explanation: |
  A volume hides the folder at which it is mounted. With `subPath`, it covers only one file.
