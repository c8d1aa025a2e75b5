kind: drill
title: Two of five replicas wait
chapter: Workloads and scheduling
exams: [CKA]
summary: A Deployment cannot grow beyond three pods.
lesson: affinity
docs:
  title: Assigning Pods to Nodes
  url: https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/
minutes: 8
cluster: { kubernetes: latest }
picture: cluster
start: kubectl apply -f setup/
tasks:
  - title: Two of five replicas wait
    text: |
      `api` was scaled to 5 for a sale, but only 3 pods run. There is no money for more nodes.

      Get all 5 running. The Deployment must still ask for its pods to be spread over the nodes.
    goals:
      - title: api has 5 ready pods
        points: 3
        object: deployment/api
        has: { spec: { replicas: 5 }, status: { readyReplicas: 5, updatedReplicas: 5, replicas: 5 } }
        where: object.status.observedGeneration == object.metadata.generation
      - title: It asks for its pods to be spread, as far as the nodes allow
        points: 2
        object: deployment/api
        where: >-
          (object.spec.template.spec.?topologySpreadConstraints.orValue([]).filter(c, c.maxSkew <= 2 || c.whenUnsatisfiable == 'ScheduleAnyway') +
          object.spec.template.spec.?affinity.?podAntiAffinity.?preferredDuringSchedulingIgnoredDuringExecution.orValue([]).map(p, p.podAffinityTerm)
          ).exists(rule, rule.topologyKey == 'kubernetes.io/hostname' && has(rule.labelSelector) &&
          rule.labelSelector.?matchLabels.orValue({}).all(key, rule.labelSelector.matchLabels[key] == object.spec.template.metadata.labels[key]) &&
          rule.labelSelector.?matchExpressions.orValue([]).all(e, e.key == 'app' && (e.operator == 'Exists' || e.operator == 'In' && 'api' in e.values)))
        wanted: a preferred anti-affinity, or a spread constraint with a small maxSkew, for app=api and the topologyKey kubernetes.io/hostname
    hints:
      - when:
          all:
            - object: deployment/api
              where: has(object.spec.template.spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution)
            - object: deployment/api
              where: has(object.spec.template.spec.topologySpreadConstraints) || has(object.spec.template.spec.affinity.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution)
        say: You added a softer rule, but the strict one is still there. Remove it.
        mistake: |
          kubectl patch deployment api -p '{"spec":{"template":{"spec":{"affinity":{"podAntiAffinity":{"preferredDuringSchedulingIgnoredDuringExecution":[{"weight":100,"podAffinityTerm":{"labelSelector":{"matchLabels":{"app":"api"}},"topologyKey":"kubernetes.io/hostname"}}]}}}}}}'
      - when:
          object: deployment/api
          has: { spec: { template: { spec: { affinity: null, topologySpreadConstraints: null } } } }
        say: All 5 can run now, but the Deployment asks for no spreading. Use a preferred rule, or `topologySpreadConstraints`.
        mistake: |
          kubectl patch deployment api --type=json -p '[{"op":"remove","path":"/spec/template/spec/affinity"}]'
      - when: { object: deployment/api, where: object.spec.replicas < 5 }
        say: The sale needs 5 pods. Change the rule that keeps two of them waiting.
        mistake: kubectl scale deployment api --replicas=3
      - when: { object: deployment/api, where: has(object.spec.template.metadata.annotations) }
        say: The new pods have the same rule. Read the event of a waiting pod.
        mistake: kubectl rollout restart deployment api
      - when: { requested: delete, resource: pods }
        say: New pods come from the same template, so they have the same fault. Read the event of a waiting pod.
        mistake: kubectl delete pods -l app=api --wait=false
      - say: The event of a waiting pod names the rule that excludes each node.
      - say: Replace the required anti-affinity with a preferred one, or with `topologySpreadConstraints`.
    solution: |
      # The anti-affinity excludes all three nodes, because each already has a pod of api.
      kubectl events --types=Warning
      # Turn the requirement into a preference.
      kubectl edit deployment api <<'DIFF'
      -requiredDuringSchedulingIgnoredDuringExecution:
      -- labelSelector:
      -    matchLabels:
      -      app: api
      -  topologyKey: kubernetes.io/hostname
      +preferredDuringSchedulingIgnoredDuringExecution:
      +- weight: 100
      +  podAffinityTerm:
      +    labelSelector:
      +      matchLabels:
      +        app: api
      +    topologyKey: kubernetes.io/hostname
      DIFF
    explanation: A soft rule changes the scores of the nodes, and excludes none.
    trace: { object: pods, labels: app=api }
review:
  - A required anti-affinity forbade two pods of `api` on one node.
  - The cluster has three nodes.
  - The fourth and fifth pod fitted nowhere.
