title: Stream a log file with a sidecar
items: [cka/logs, ckad/multi-container]
lesson: sidecars
minutes: 7
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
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
          - name: main
            image: busybox:1.36
            command: [sh, -c, "mkdir -p /var/log/app; while true; do echo order <token> >> /var/log/app/<app>.log; sleep 5; done"]
  END
text: |
  The Deployment `<app>` in the namespace `<namespace>` logs to the file `/var/log/app/<app>.log`, which `kubectl logs` does not show.

  Add the container `shipper` with the image `busybox:1.36`. It runs `tail -n+1 -F /var/log/app/<app>.log`.
  Both containers share that folder through a volume that lasts as long as the pod. Do not change the command of the container `main`.
goals:
  - title: The pod has a temporary volume, and is ready
    points: 1
    all:
      - { containerOf: deployment/<app>, namespace: <namespace>, name: main, mounts: { emptyDir: {} } }
      - { containerOf: deployment/<app>, namespace: <namespace>, name: shipper, mounts: { emptyDir: {} } }
      - object: deployment/<app>
        namespace: <namespace>
        where: >-
          (object.spec.template.spec.containers + object.spec.template.spec.?initContainers.orValue([])).all(c, c.volumeMounts.exists(m,
          m.mountPath.matches('^/var/log(/app)?/?$')))
        wanted: the shared volume at /var/log/app in both containers
      - { object: deployment/<app>, namespace: <namespace>, has: { status: { replicas: 1, updatedReplicas: 1, readyReplicas: 1 } } }
  - title: The log of shipper shows the file
    points: 3
    all:
      - containerOf: deployment/<app>
        namespace: <namespace>
        name: shipper
        image: busybox:1.36
        command: tail -n+1 -F /var/log/app/<app>.log
      - { logs: pods, namespace: <namespace>, labels: app=<app>, container: shipper, contains: order <token> }
  - title: The container main has its command
    points: 0
    unchanged: deployment/<app>
    namespace: <namespace>
    only: [main.command, main.args]
solution: |
  kubectl -n <namespace> edit deployment <app> <<'DIFF'
  +  volumeMounts:
  +  - { name: logs, mountPath: /var/log/app }
  +- name: shipper
  +  image: busybox:1.36
  +  command: [tail, -n+1, -F, /var/log/app/<app>.log]
  +  volumeMounts:
  +  - { name: logs, mountPath: /var/log/app }
  +volumes:
  +- { name: logs, emptyDir: {} }
   dnsPolicy: ClusterFirst
  DIFF
explanation: |
  Containers of a pod have separate files. Both must mount the same volume to share a folder.
