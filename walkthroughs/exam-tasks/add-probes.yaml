title: Add probes to a slow application
items: [ckad/probes, cka/self-healing]
lesson: probes
minutes: 6
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  period: 4..8
  delay: 10..20
start: |
  kubectl create namespace <namespace>
  kubectl -n <namespace> create deployment <app> --image=nginx:1.27 --replicas=2
text: |
  Add three probes to the Deployment `<app>` in the namespace `<namespace>`. Its container listens on port 80.

  1. The application may need 60 seconds to start. Test with a TCP connection every `5` seconds, and hold the other probes back
     until then.
  2. A pod gets requests only while `GET /` succeeds. Test that every `<period>` seconds.
  3. The container is restarted when the command `cat /etc/nginx/nginx.conf` fails twice in a row. Test that every `<delay>` seconds.
goals:
  - title: The startup probe allows 60 seconds
    points: 2
    object: deployment/<app>
    namespace: <namespace>
    has: { spec: { template: { spec: { containers: [{ startupProbe: { tcpSocket: {}, periodSeconds: 5 } }] } } } }
    where: >-
      object.spec.template.spec.containers.all(c, c.startupProbe.failureThreshold * 5 + c.startupProbe.?initialDelaySeconds.orValue(0)
      >= 60)
    wanted: a startup probe whose failureThreshold allows at least 60 seconds
  - title: The readiness probe is set, and succeeds
    points: 2
    all:
      - object: deployment/<app>
        namespace: <namespace>
        has: { spec: { template: { spec: { containers: [{ readinessProbe: { httpGet: { path: / }, periodSeconds: <period> } }] } } } }
      - { unchanged: deployment/<app>, namespace: <namespace>, only: [image] }
      - { object: deployment/<app>, namespace: <namespace>, has: { status: { replicas: 2, updatedReplicas: 2, readyReplicas: 2 } } }
  - title: The liveness probe is set
    points: 2
    all:
      - object: deployment/<app>
        namespace: <namespace>
        has: { spec: { template: { spec: { containers: [{ livenessProbe: { periodSeconds: <delay>, failureThreshold: 2 } }] } } } }
        where: >-
          object.spec.template.spec.containers[0].livenessProbe.exec.command.join('|').trim().matches('^(.*sh[|]-c[|](/bin/)?cat
          |(/usr)?(/bin/)?cat[|])/etc/nginx/nginx.conf$')
        wanted: a liveness command with two items, cat and /etc/nginx/nginx.conf
      - object: deployment/<app>
        namespace: <namespace>
        where: object.spec.template.spec.containers[0].livenessProbe.?initialDelaySeconds.orValue(0) <= 60
        wanted: no delay beyond the 60 seconds of the start
solution: |
  # Twelve tries, five seconds apart, allow 60 seconds.
  kubectl -n <namespace> edit deployment <app> <<'DIFF'
   name: nginx
  +startupProbe:
  +  tcpSocket: { port: 80 }
  +  periodSeconds: 5
  +  failureThreshold: 12
  +readinessProbe:
  +  httpGet: { path: /, port: 80 }
  +  periodSeconds: <period>
  +livenessProbe:
  +  exec:
  +    command: [cat, /etc/nginx/nginx.conf]
  +  periodSeconds: <delay>
  +  failureThreshold: 2
  DIFF
explanation: |
  A startup probe allows its period times its threshold. Readiness decides about requests, and liveness about restarts.
