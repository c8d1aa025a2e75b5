title: Scale a Deployment with its CPU use
items: [cka/autoscaling]
lesson: autoscaling
minutes: 6
values:
  namespace: namespace
  app: app
  replicas: 2..4
  percent: [50, 60, 70]
  most: 5..8
  window: [30, 60, 120]
cluster: { kubernetes: "1.37", preset: managed, workers: 2 }
start: |
  kubectl create namespace <namespace>
  kubectl -n <namespace> create deployment <app> --image=nginx:1.27
text: |
  Create the HorizontalPodAutoscaler `<app>` for the Deployment `<app>` in the namespace `<namespace>`.

  1. It keeps `<replicas>` to `<most>` pods, and aims at an average CPU utilisation of <percent> %.
  2. It scales down with a stabilisation window of `<window>` seconds.
  3. It must be able to compute the utilisation. 100 % is `200m` for each pod.
goals:
  - title: The autoscaler has these settings
    points: 2
    object: hpa/<app>
    namespace: <namespace>
    has:
      spec:
        minReplicas: <replicas>
        maxReplicas: <most>
        metrics: [{ resource: { name: cpu, target: { averageUtilization: <percent> } } }]
        behavior: { scaleDown: { stabilizationWindowSeconds: <window> } }
  - title: It measures the pods, and has scaled them
    points: 3
    all:
      - object: pods
        namespace: <namespace>
        has: { spec: { containers: [{ resources: { requests: { cpu: 200m } } }] } }
        labels: app=<app>
      - { object: hpa/<app>, namespace: <namespace>, condition: ScalingActive }
      - object: deployment/<app>
        namespace: <namespace>
        has: { status: { replicas: <replicas>, updatedReplicas: <replicas>, readyReplicas: <replicas> } }
solution: |
  kubectl -n <namespace> set resources deployment <app> --requests=cpu=200m
  kubectl -n <namespace> autoscale deployment <app> --min=<replicas> --max=<most> --cpu=<percent>%
  kubectl -n <namespace> edit hpa <app> <<'DIFF'
   spec:
  +  behavior:
  +    scaleDown:
  +      stabilizationWindowSeconds: <window>
  DIFF
explanation: |
  Utilisation is the use divided by the request. Without a request, the autoscaler shows an unknown value and cannot follow the load.
