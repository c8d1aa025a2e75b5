title: Run an agent on every node
items: [cka/self-healing, ckad/workloads]
lesson: daemonsets
minutes: 6
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  cpu: [10m, 20m, 30m]
start: |
  kubectl create namespace <namespace>

text: |
  Create the DaemonSet `<app>-agent` in the namespace `<namespace>`.

  - It runs one pod on every node, including the control plane. Do not change the nodes.
  - The container has the image `busybox:1.36`, runs `sleep 86400`, and requests `<cpu>` CPU.
  - The node's folder `/var/log` is mounted read-only at `/host/log`.
goals:
  - title: A pod is ready on all three nodes
    points: 3
    object: daemonset/<app>-agent
    namespace: <namespace>
    has: { status: { desiredNumberScheduled: 3, numberReady: 3 } }
  - title: The container has the image, the command and the request
    points: 1
    all:
      - { containerOf: daemonset/<app>-agent, namespace: <namespace>, image: busybox:1.36, command: sleep 86400 }
      - object: daemonset/<app>-agent
        namespace: <namespace>
        has: { spec: { template: { spec: { containers: [{ resources: { requests: { cpu: <cpu> } } }] } } } }
  - title: The node's logs are mounted read-only
    points: 1
    containerOf: daemonset/<app>-agent
    namespace: <namespace>
    mounts: { hostPath: { path: /var/log } }
    at: /host/log
    readOnly: true
  - title: The nodes are unchanged
    points: 0
    unchanged: nodes
solution: |
  # The control plane has a taint, which the pods must tolerate.
  kubectl describe node control-plane | grep Taints
  kubectl -n <namespace> apply -f - <<'END'
  apiVersion: apps/v1
  kind: DaemonSet
  metadata: { name: <app>-agent }
  spec:
    selector: { matchLabels: { app: <app>-agent } }
    template:
      metadata: { labels: { app: <app>-agent } }
      spec:
        tolerations: [{ key: node-role.kubernetes.io/control-plane, effect: NoSchedule }]
        containers:
          - name: agent
            image: busybox:1.36
            command: [sleep, "86400"]
            resources: { requests: { cpu: <cpu> } }
            volumeMounts: [{ name: log, mountPath: /host/log, readOnly: true }]
        volumes: [{ name: log, hostPath: { path: /var/log } }]
  END
explanation: |
  A DaemonSet respects taints. Its pods need a toleration to run on the control plane.
