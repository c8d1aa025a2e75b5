title: What do OOMKilled and exit code 137 mean?
topic: problems
causes: [out-of-memory, memory-limit-too-small]
fields: [limits.memory]
asked:
  - OOMKilled
  - Why was my pod killed?
  - Container terminated with exit code 137
  - "Pod is killed: out of memory, OOM"
  - What happens when a pod exceeds its memory limit?
  - Exit code 143
  - Java application is killed although the node has free memory
text: |
  Your container was running fine, and suddenly it's gone, with no error in its log. OOMKilled means that the kernel killed it because it was **o**ut **o**f **m**emory. Usually the container reached its own `limits.memory`, and that happens however much the node has free. It can also happen when the whole node runs out.

  `kubectl describe pod POD` shows the reason under `Last State`, or under `State` if the container doesn't restart.

  If the program really needs that much, raise the limit, and the request with it. But if its use keeps growing, it has a leak, and a higher limit only postpones the next kill. With Java or Node.js, keep the heap well below the limit, because they need memory besides it. Don't be surprised if `kubectl top` shows nothing unusual: it can miss a short peak.

  Exit code 137 on its own only says that the process was killed with SIGKILL. That also happens to a container that doesn't stop within its grace period. Exit code 143 is harmless: the process ended on SIGTERM, the normal request to stop.
docs:
  title: Assign Memory Resources to Containers and Pods
  url: https://kubernetes.io/docs/tasks/configure-pod-container/assign-memory-resource/
lesson: requests-and-limits
example:
  inside: deployment/worker
  files:
    example.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: worker
      spec:
        replicas: 1
        selector:
          matchLabels: { app: worker }
        template:
          metadata:
            labels: { app: worker }
          spec:
            containers:
              - name: worker
                image: polinux/stress
                command: [stress, --vm, "1", --vm-bytes, 150M, --vm-hang, "0"]
                resources:
                  limits: { memory: 100Mi }
  start: |
    kubectl apply -f example.yaml
    sleep 20
  situation: The program needs 150 MiB, and its limit is 100 MiB.
  look: kubectl describe pods | grep -E 'State|Reason|Exit Code'
  before: 'OOMKilled\s+Exit Code: +137'
  change:
    from: "100Mi"
    to: "200Mi"
  goal:
    title: The container runs
    object: deployment/worker
    where: quantity(object.spec.template.spec.containers[0].resources.limits.memory).isGreaterThan(quantity('150Mi'))
    wanted: a limit above 150Mi
    rolledOut: true
  after: "State: +Running"
  explanation: The node had enough memory all along. Only the container's own limit was in the way.
claims:
  - that: it stays up
    run: sleep 30; kubectl get pods
    prints: "Running +0 "
