kind: drill
title: The Deployment has no pods at all
chapter: Cluster configuration and access
exams: [CKA, CKAD]
summary: Not even a pending pod appears.
lesson: namespaces-and-quota
docs:
  title: Resource Quotas
  url: https://kubernetes.io/docs/concepts/policy/resource-quotas/
minutes: 6
cluster: { kubernetes: latest }
picture: application
start: |
  kubectl create namespace team
  kubectl create quota team -n team --hard=requests.cpu=1,requests.memory=1Gi
  sleep 2
  kubectl apply -f setup/
tasks:
  - title: The Deployment has no pods at all
    text: |
      The Deployment `app` in the namespace `team` should have 3 pods. It has none, not even pending ones.

      Get them running. The existing rules of the namespace must stay in force the whole time.
    goals:
      - title: app has a pod
        points: 2
        object: pods
        labels: app=app
        namespace: team
      - title: app has 3 ready pods
        points: 3
        object: deployment/app
        namespace: team
        has: { spec: { replicas: 3 }, status: { readyReplicas: 3, updatedReplicas: 3, replicas: 3 } }
        where: object.status.observedGeneration == object.metadata.generation
      - title: The rules are unchanged
        points: 0
        always:
          object: resourcequota/team
          namespace: team
          has: { spec: { hard: { requests.cpu: "1", requests.memory: 1Gi } } }
    hints:
      - when:
          not:
            object: resourcequota/team
            namespace: team
            has: { spec: { hard: { requests.cpu: "1", requests.memory: 1Gi } } }
        say: The quota must stay as it is. Click **Undo**, and make the pods fit it.
        mistake: kubectl delete quota team -n team
      - when:
          object: deployment/app
          namespace: team
          where: quantity(object.spec.template.spec.containers[0].resources.requests.cpu).isGreaterThan(quantity('333m'))
        say: Three such pods need more than the 1 CPU of the quota. Request less.
        mistake: kubectl set resources deployment app -n team --requests=cpu=500m,memory=128Mi
      - when:
          object: deployment/app
          namespace: team
          where: has(object.spec.template.spec.containers[0].resources.requests.cpu) != has(object.spec.template.spec.containers[0].resources.requests.memory)
        say: The quota counts CPU and memory, so each container must request both.
        mistake: kubectl set resources deployment app -n team --requests=cpu=100m
      - when: { object: deployment/app, namespace: team, where: object.spec.replicas < 3 }
        say: Even one pod is rejected. The events of the ReplicaSet say why.
        mistake: kubectl scale deployment app -n team --replicas=1
      - when: { object: deployment/app, namespace: team, where: has(object.spec.template.metadata.annotations) }
        say: The new ReplicaSet fails in the same way. Read its events.
        mistake: kubectl rollout restart deployment app -n team
      - say: "The ReplicaSet creates the pods, so it has the events: `kubectl describe rs -n team --show-events`."
      - say: A quota on requests rejects pods that have none. `kubectl set resources` adds them.
    solution: |
      # The ReplicaSet cannot create pods, because the quota demands requests for CPU and memory.
      kubectl events -n team --types=Warning
      # All three pods must fit into 1 CPU and 1Gi.
      kubectl describe quota -n team
      kubectl set resources deployment app -n team --requests=cpu=100m,memory=128Mi
    explanation: With requests, the quota can count the pods. A LimitRange with defaults would help the whole namespace.
    trace: { object: deployment/app, namespace: team }
review:
  - The namespace has a quota on requests, and the pods had none.
  - Admission rejected each pod before it was stored.
  - The error went to the ReplicaSet controller, and is in its events.
