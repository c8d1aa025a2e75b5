title: Find the container that uses the CPU, and limit it
items: [ckad/monitoring, cka/resource-usage]
lesson: requests-and-limits
minutes: 5
values:
  namespace: namespace
  app: app
  other: app
  cpu: [100m, 200m, 250m]
  role: [{ busy: sync, idle: cache }, { busy: cache, idle: sync }]
cluster: { kubernetes: "1.37", preset: managed, workers: 2 }
start: |
  kubectl create namespace <namespace>
  kubectl -n <namespace> create deployment <other> --image=nginx:1.27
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
          - { name: web, image: nginx:1.27 }
          - { name: <role.busy>, image: polinux/stress, command: [stress, --cpu, "1"] }
          - { name: <role.idle>, image: polinux/stress, command: [stress, --vm, "1", --vm-bytes, 20M, --vm-hang, "0"] }
  END
  sleep 60
text: |
  One container in the namespace `<namespace>` uses a whole CPU.

  1. Write the name of that container to `/opt/answers/container.txt`.
  2. Limit it to `<cpu>` CPU in its Deployment. All other containers of the namespace get no limit.
  3. Write a command to `/opt/answers/usage.sh` that shows the usage of each container in this namespace.
goals:
  - title: The file names the container
    points: 1
    file: /opt/answers/container.txt
    is: <role.busy>
  - title: Only this container is limited
    points: 2
    all:
      - object: deployment/<app>
        namespace: <namespace>
        has: { spec: { template: { spec: { containers: [{ name: <role.busy>, resources: { limits: { cpu: <cpu> } } }] } } } }
      - { object: deployment/<app>, namespace: <namespace>, has: { status: { replicas: 1, updatedReplicas: 1, readyReplicas: 1 } } }
      - { unchanged: deployments, namespace: <namespace>, except: [<role.busy>.resources, requests] }
  - title: The command shows the containers
    points: 1
    run: bash /opt/answers/usage.sh
    matches: <other>\S+ +nginx +\d+m +\d+Mi
    about: the output of /opt/answers/usage.sh
    wanted: a line with CPU and memory for each container of the namespace
    lacks: coredns
    contains: <role.idle>
solution: |
  echo 'kubectl top pods -n <namespace> --containers' > /opt/answers/usage.sh
  # One container uses about 1000m.
  sh /opt/answers/usage.sh
  echo <role.busy> > /opt/answers/container.txt
  kubectl -n <namespace> set resources deployment <app> -c <role.busy> --limits=cpu=<cpu>
explanation: |
  `kubectl top pods --containers` has a line for each container. A container above its CPU limit is slowed down, not ended.
