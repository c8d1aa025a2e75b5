title: Read why a container crashes, and supply what it lacks
items: [ckad/logs, cka/logs]
lesson: debugging
minutes: 6
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  word: token
  variable: [QUEUE_URL, BROKER_URL, STORE_URL]
  code: 3..9
start: |
  kubectl create namespace <namespace>
  kubectl -n <namespace> create configmap endpoints --from-literal=url=tcp://<word>:5672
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
          - name: main
            image: busybox:1.36
            command: [sh, -c, 'echo starting; [ -n "$<variable>" ] || { echo "FATAL <variable> is not set"; exit <code>; }; sleep 86400']
  END
  sleep 40
text: |
  The Deployment `<app>` in the namespace `<namespace>` does not stay up.

  1. Save the whole log of one failed run to `/opt/answers/crash.log`, and its exit code to `/opt/answers/code.txt`.
  2. Repair the Deployment without changing its command. The missing value must come from the ConfigMap of the namespace.
goals:
  - title: The file has the log
    points: 1
    file: /opt/answers/crash.log
    is: [starting, FATAL <variable> is not set]
    ignore: ^(\[\S+\] )?(\d{4}-\d\d-\d\dT\S+ (std(out|err) F )?)?
  - title: The file has the exit code
    points: 1
    file: /opt/answers/code.txt
    is: <code>
    ignore: "^Exit Code: "
  - title: The application runs with the value from the ConfigMap
    points: 3
    all:
      - { unchanged: deployment/<app>, namespace: <namespace>, only: [command, args, image] }
      - { object: deployment/<app>, namespace: <namespace>, has: { status: { replicas: 1, updatedReplicas: 1, readyReplicas: 1 } } }
      - any:
          - object: deployment/<app>
            namespace: <namespace>
            has:
              spec:
                template: { spec: { containers: [{ env: [{ name: <variable>, valueFrom: { configMapKeyRef: { name: endpoints } } }] }] } }
          - object: deployment/<app>
            namespace: <namespace>
            has: { spec: { template: { spec: { containers: [{ env: null, envFrom: [{ configMapRef: { name: endpoints } }] }] } } } }
      - { unchanged: configmap/endpoints, namespace: <namespace>, only: [data.url] }
      - run: kubectl -n <namespace> exec deployment/<app> -- printenv <variable>
        about: <variable> in the container
        is: tcp://<word>:5672
solution: |
  # The log names the missing variable.
  kubectl -n <namespace> logs deployment/<app> > /opt/answers/crash.log
  kubectl -n <namespace> get pods -o jsonpath='{.items[0].status.containerStatuses[0].lastState.terminated.exitCode}' > /opt/answers/code.txt
  # The ConfigMap has the value under the key url.
  kubectl -n <namespace> describe configmap endpoints
  kubectl -n <namespace> edit deployment <app> <<'DIFF'
   name: main
  +env:
  +- name: <variable>
  +  valueFrom:
  +    configMapKeyRef:
  +      name: endpoints
  +      key: url
  DIFF
explanation: |
  `kubectl logs` shows the latest run, and `--previous` the one before. Save them first: they go away with the pod.
