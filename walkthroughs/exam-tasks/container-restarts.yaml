title: Find out why a container restarts, and repair it
items: [ckad/debugging, ckad/resources, cka/resource-usage]
lesson: requests-and-limits
minutes: 6
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  other: app
  need: [150M, 180M, 200M]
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
          - name: main
            image: polinux/stress
            command: [stress, --vm, "1", --vm-bytes, <need>, --vm-hang, "0"]
            resources: { limits: { memory: 100Mi } }
  END
  sleep 60
text: |
  A container in the namespace `<namespace>` restarts again and again.

  1. Write the reason that Kubernetes gives for its last termination to `/opt/answers/reason.txt`.
  2. Repair its Deployment without changing the command. The container must keep a memory limit, of at most `256Mi`.
goals:
  - title: The file has the reason
    points: 1
    file: /opt/answers/reason.txt
    is: OOMKilled
    ignore: "^[Rr]eason: "
  - title: The container runs within a limit
    points: 3
    all:
      - { unchanged: deployment/<app>, namespace: <namespace>, only: [command, args, image] }
      - { object: deployment/<app>, namespace: <namespace>, has: { status: { replicas: 1, updatedReplicas: 1, readyReplicas: 1 } } }
      - object: pods
        namespace: <namespace>
        has: { status: { containerStatuses: [{ restartCount: 0 }] } }
        labels: app=<app>
        where: "!quantity(object.spec.containers[0].resources.limits.memory).isGreaterThan(quantity('256Mi'))"
        wanted: a memory limit of at most 256Mi
      - { unchanged: deployment/<other>, namespace: <namespace> }
solution: |
  # The pod of <app> has restarts.
  kubectl -n <namespace> get pods
  # Its Last State is OOMKilled. The command needs <need>, and the limit is 100Mi.
  kubectl -n <namespace> describe pods -l app=<app>
  echo OOMKilled > /opt/answers/reason.txt
  kubectl -n <namespace> set resources deployment <app> --limits=memory=256Mi
explanation: |
  The kernel ends a container that uses more memory than its limit. `kubectl describe pod` shows that under Last State.
