title: Repair two unhealthy applications
items: [ckad/probes, ckad/debugging]
lesson: probes
minutes: 6
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  other: app
  extra: app
  word: token
  port: 8000..8999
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
        containers: [{ name: web, image: nginx:1.27, readinessProbe: { httpGet: { path: /, port: <port> } } }]
  END
  kubectl -n <namespace> apply -f - <<'END'
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: <other>, labels: { app: <other> } }
  spec:
    replicas: 1
    selector: { matchLabels: { app: <other> } }
    template:
      metadata: { labels: { app: <other> } }
      spec:
        containers: [{ name: web, image: nginx:1.27, livenessProbe: { httpGet: { path: /<word>, port: 80 }, periodSeconds: 2 } }]
  END
  kubectl -n <namespace> apply -f - <<'END'
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: <extra>, labels: { app: <extra> } }
  spec:
    replicas: 1
    selector: { matchLabels: { app: <extra> } }
    template:
      metadata: { labels: { app: <extra> } }
      spec:
        containers: [{ name: web, image: nginx:1.27, livenessProbe: { httpGet: { path: /, port: 80 } } }]
  END
  sleep 45
text: |
  Two of the three Deployments in the namespace `<namespace>` are unhealthy. Each application answers `GET /` on port 80.

  1. Write the name of the Deployment whose containers are restarted to `/opt/answers/restarts.txt`.
  2. Repair both Deployments. Do not remove a probe, and do not change the healthy Deployment.
goals:
  - title: The file names the Deployment
    points: 1
    file: /opt/answers/restarts.txt
    is: <other>
    ignore: ^deploy\S*/
  - title: <app> is ready, with its probe
    points: 2
    all:
      - object: deployment/<app>
        namespace: <namespace>
        where: >-
          object.spec.template.spec.containers.exists(c, [c.readinessProbe.?httpGet.port, c.readinessProbe.?tcpSocket.port].exists(p,
          p.orValue(0) == 80 || c.?ports.orValue([]).exists(n, n.name == p.orValue(0) && n.containerPort == 80)) &&
          c.readinessProbe.?httpGet.path.orValue('/') in ['/', '/index.html'] || c.readinessProbe.exec.command.join('
          ').matches('curl|wget'))
        wanted: a readinessProbe that tests the path / on port 80
      - { object: deployment/<app>, namespace: <namespace>, has: { status: { replicas: 2, updatedReplicas: 2, readyReplicas: 2 } } }
  - title: The probe of <other> tests the right page
    points: 2
    all:
      - object: deployment/<other>
        namespace: <namespace>
        where: >-
          object.spec.template.spec.containers.exists(c, [c.livenessProbe.?httpGet.port, c.livenessProbe.?tcpSocket.port].exists(p,
          p.orValue(0) == 80 || c.?ports.orValue([]).exists(n, n.name == p.orValue(0) && n.containerPort == 80)) &&
          c.livenessProbe.?httpGet.path.orValue('/') in ['/', '/index.html'] || c.livenessProbe.exec.command.join('
          ').matches('curl|wget'))
        wanted: a livenessProbe that tests the path / on port 80
      - { object: deployment/<other>, namespace: <namespace>, has: { status: { replicas: 1, updatedReplicas: 1, readyReplicas: 1 } } }
  - title: <extra> is unchanged
    points: 0
    unchanged: deployment/<extra>
    namespace: <namespace>
solution: |
  # The readiness probe of <app> is refused, and the liveness probe of <other> gets a 404.
  kubectl -n <namespace> get events --field-selector reason=Unhealthy
  echo <other> > /opt/answers/restarts.txt
  kubectl -n <namespace> edit deployment <app> <<'DIFF'
  -port: <port>
  +port: 80
  DIFF
  kubectl -n <namespace> edit deployment <other> <<'DIFF'
  -path: /<word>
  +path: /
  DIFF
explanation: |
  The events `Unhealthy` show which probe failed, and how. Only a liveness or startup probe restarts a container.
