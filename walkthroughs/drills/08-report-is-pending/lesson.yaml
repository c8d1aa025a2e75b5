kind: drill
title: The report stays Pending
chapter: Workloads and scheduling
exams: [CKA, CKAD]
summary: Pods find no node in an almost empty cluster.
lesson: scheduling
docs:
  title: Resource Management for Pods and Containers
  url: https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/
minutes: 5
cluster: { kubernetes: latest }
picture: cluster
start: kubectl apply -f setup/
tasks:
  - title: The report stays Pending
    text: |
      The Deployment `report` should run 2 pods, and each needs half a CPU reserved for it. Both are `Pending`, although the nodes are almost empty.

      Get them running, with exactly that reservation.
    goals:
      - title: report has 2 ready pods
        points: 3
        object: deployment/report
        has: { spec: { replicas: 2 }, status: { readyReplicas: 2, updatedReplicas: 2, replicas: 2 } }
        where: object.status.observedGeneration == object.metadata.generation
      - title: Each has half a CPU reserved
        points: 2
        object: pods
        labels: app=report
        has: { spec: { containers: [{ resources: { requests: { cpu: 500m } } }] } }
        count: 2
    hints:
      - when:
          object: deployment/report
          has: { spec: { template: { spec: { containers: [{ resources: { requests: { cpu: null }, limits: { cpu: null } } }] } } } }
        say: The pods run now, but nothing is reserved for them. They must request half a CPU.
        mistake: |
          kubectl patch deployment report --type=json -p '[{"op":"remove","path":"/spec/template/spec/containers/0/resources"}]'
      - when:
          object: deployment/report
          where: quantity(object.spec.template.spec.containers[0].resources.requests.cpu).isLessThan(quantity('500m'))
        say: The pods fit now, but get less than half a CPU. One CPU is `1000m`.
        mistake: kubectl set resources deployment report --requests=cpu=50m
      - when:
          object: deployment/report
          where: object.spec.template.spec.containers[0].resources.requests.memory != '64Mi'
        say: The event names another resource than memory. Read it with `kubectl describe pod NAME`.
        mistake: kubectl set resources deployment report --requests=memory=16Mi
      - when: { object: deployment/report, where: object.spec.replicas < 2 }
        say: Even one such pod fits on no node. Compare its request with what a node has.
        mistake: kubectl scale deployment report --replicas=1
      - when: { requested: delete, resource: pods }
        say: New pods come from the same template, so they have the same fault. Their events say what the nodes lack.
        mistake: kubectl delete pods -l app=report --wait=false
      - say: The event `FailedScheduling` says what each node lacks.
      - say: Look at the unit of the CPU request.
    solution: |
      # FailedScheduling says "Insufficient cpu". Under Requests, each pod asks for 500 whole CPUs.
      kubectl describe pods -l app=report --show-events
      # Half a CPU is 500m.
      kubectl set resources deployment report --requests=cpu=500m
    explanation: "`500m` and `0.5` both mean half a CPU."
    trace: { object: pods, labels: app=report }
review:
  - The request was `500` instead of `500m`.
  - Each node has 4 CPUs, so the scheduler filtered out all three.
  - The pods stayed Pending with `Insufficient cpu`.
