title: Convert an Ingress and an autoscaler to current versions
items: [ckad/deprecations]
lesson: ingress
minutes: 8
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  colour: colour
  replicas: 2..4
  percent: [60, 70, 75]
start: |
  kubectl create namespace <namespace>
  mkdir -p /opt/course
  kubectl -n <namespace> create deployment <app> --image=nginx:1.27
  kubectl -n <namespace> expose deployment <app> --port=80
  cat > /opt/course/old.yaml <<'END'
  apiVersion: networking.k8s.io/v1beta1
  kind: Ingress
  metadata: { name: <app>, namespace: <namespace> }
  spec:
    rules:
      - host: <app>.example
        http:
          paths:
            - path: /<colour>
              backend: { serviceName: <app>, servicePort: 80 }
  ---
  apiVersion: autoscaling/v2beta1
  kind: HorizontalPodAutoscaler
  metadata: { name: <app>, namespace: <namespace> }
  spec:
    scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: <app> }
    maxReplicas: <replicas>
    metrics:
      - type: Resource
        resource: { name: cpu, targetAverageUtilization: <percent> }
  END
text: |
  The cluster no longer serves the API versions in `/opt/course/old.yaml`.

  1. Create both objects with current versions and the same settings. The path of the Ingress is a prefix.
  2. Write all versions that the cluster serves of the group `autoscaling` to `/opt/answers/versions.txt`, as `GROUP/VERSION`, one
     on each line.
goals:
  - title: The Ingress has the same rule
    points: 2
    object: ingress/<app>
    namespace: <namespace>
    has:
      spec:
        rules:
          - host: <app>.example
            http: { paths: [{ path: /<colour>, pathType: Prefix, backend: { service: { name: <app>, port: { number: 80 } } } }] }
  - title: The autoscaler has the same target
    points: 2
    object: hpa/<app>
    namespace: <namespace>
    has:
      spec:
        scaleTargetRef: { kind: Deployment, name: <app> }
        minReplicas: 1
        maxReplicas: <replicas>
        metrics: [{ resource: { name: cpu, target: { averageUtilization: <percent> } } }]
  - title: The file lists the versions
    points: 1
    file: /opt/answers/versions.txt
    is: [autoscaling/v1, autoscaling/v2]
    anyOrder: true
solution: |
  cat /opt/course/old.yaml
  kubectl -n <namespace> create ingress <app> --rule='<app>.example/<colour>*=<app>:80'
  kubectl -n <namespace> autoscale deployment <app> --max=<replicas> --cpu=<percent>%
  kubectl api-versions | grep ^autoscaling/ > /opt/answers/versions.txt
explanation: |
  Both kinds changed their fields with the version. `kubectl create` and `kubectl autoscale` write the current form for you.
