kind: drill
title: The worker dies without a word
chapter: Troubleshooting
exams: [CKA, CKAD]
summary: A container ends, and its log has no error.
lesson: requests-and-limits
docs:
  title: Resource Management for Pods and Containers
  url: https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/
minutes: 6
cluster: { kubernetes: latest }
picture: application
start: |
  kubectl apply -f setup/
  sleep 15
tasks:
  - title: The worker dies without a word
    text: |
      The Deployment `worker` restarts all the time, and its log shows no error. Its program is correct and must stay as it is.

      Make it run. No container in this cluster may be able to use more than 512Mi of memory.
    goals:
      - title: worker stays ready
        points: 3
        holds:
          all:
            - object: deployment/worker
              has: { spec: { replicas: 1 }, status: { readyReplicas: 1, updatedReplicas: 1, replicas: 1 } }
              where: object.status.observedGeneration == object.metadata.generation
            - object: deployment/worker
              where: quantity(object.spec.template.spec.containers[0].resources.limits.memory).isGreaterThan(quantity('250Mi'))
              wanted: a memory limit in the pod template above the 250Mi that the program fills
        for: 5s
      - title: It cannot use more than 512Mi
        points: 0
        object: deployment/worker
        where: object.spec.template.spec.containers.all(c, quantity(c.resources.limits.memory).compareTo(quantity('512Mi')) <= 0)
        wanted: a memory limit of at most 512Mi
      - title: Its program is unchanged
        points: 0
        object: deployment/worker
        has: { spec: { template: { spec: { containers: [{ image: "polinux/stress" }] } } } }
        where: (object.spec.template.spec.containers[0].command + object.spec.template.spec.containers[0].?args.orValue([])).join(' ') == 'stress --vm 1 --vm-bytes 250M --vm-hang 0'
        wanted: the original image and command, stress --vm 1 --vm-bytes 250M --vm-hang 0
    hints:
      - when:
          object: deployment/worker
          has: { spec: { template: { spec: { containers: [{ resources: { limits: { memory: null } } }] } } } }
        say: Without a limit it runs, but it could take the whole node. Set a limit of at most 512Mi.
        mistake: |
          kubectl patch deployment worker --type=json -p '[{"op":"remove","path":"/spec/template/spec/containers/0/resources/limits/memory"}]'
      - when:
          object: deployment/worker
          where: quantity(object.spec.template.spec.containers[0].resources.limits.memory).isGreaterThan(quantity('512Mi'))
        say: That is more than the 512Mi that a container may use here.
        mistake: kubectl set resources deployment worker --limits=memory=1Gi
      - when:
          object: deployment/worker
          where: quantity(object.spec.template.spec.containers[0].resources.limits.memory).isGreaterThan(quantity('128Mi')) && quantity(object.spec.template.spec.containers[0].resources.limits.memory).compareTo(quantity('250Mi')) <= 0
        say: That is the right field, but still too little. The command says how much the program fills.
        mistake: kubectl set resources deployment worker --limits=memory=200Mi
      - when:
          object: deployment/worker
          where: object.spec.template.spec.containers[0].resources.limits.cpu != '500m'
        say: A CPU limit only slows a container down. Read `Last State` in `kubectl describe pod`.
        mistake: kubectl set resources deployment worker --limits=cpu=2
      - when: { requested: delete, resource: pods }
        say: New pods come from the same template, so they have the same fault. Read `Last State` in `kubectl describe pod`.
        mistake: kubectl delete pods -l app=worker --wait=false
      - say: "`kubectl describe pod NAME` shows the reason and exit code of the last end."
      - say: Exit code 137 with `OOMKilled` means that the container went over its memory limit.
    solution: |
      # Last State says OOMKilled. The command fills 250 MiB, but the limit is 128Mi.
      kubectl describe pods -l app=worker
      # Leave some room above what the program needs.
      kubectl set resources deployment worker --requests=memory=300Mi --limits=memory=400Mi
    explanation: The limit is now above what the program needs. A request near its real use also tells the scheduler the truth.
    trace: { object: pods, labels: app=worker }
review:
  - The program fills 250 MiB, and its limit was 128Mi.
  - The kernel killed it with SIGKILL, so it could not log anything.
  - The kubelet reported `OOMKilled`, and restarted it.
