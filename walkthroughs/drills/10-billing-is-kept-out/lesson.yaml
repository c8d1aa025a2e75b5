kind: drill
title: Billing is kept off its own node
chapter: Workloads and scheduling
exams: [CKA]
summary: A node is reserved for a team, whose pods cannot use it.
lesson: affinity
docs:
  title: Taints and Tolerations
  url: https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/
minutes: 6
cluster: { kubernetes: latest }
picture: cluster
start: |
  kubectl label node node-2 team=finance
  kubectl taint node node-2 team=finance:NoSchedule
  kubectl apply -f setup/
tasks:
  - title: Billing is kept off its own node
    text: |
      `node-2` is reserved for the finance team, and must stay closed to all other pods. Their Deployment `billing` must run only there, but its 2 pods are `Pending`.

      Get the scheduler to place them.
    goals:
      - title: billing has 2 ready pods
        points: 2
        object: deployment/billing
        has: { spec: { replicas: 2 }, status: { readyReplicas: 2, updatedReplicas: 2, replicas: 2 } }
        where: object.status.observedGeneration == object.metadata.generation
      - title: The scheduler has placed them on node-2
        points: 3
        all:
          - { object: pods, labels: app=billing, has: { spec: { nodeName: node-2 } }, count: 2 }
          - { object: deployment/billing, has: { spec: { template: { spec: { nodeName: null } } } } }
          - wanted: a nodeSelector or a required node affinity that allows only node-2
            any:
              - { object: deployment/billing, has: { spec: { template: { spec: { nodeSelector: { team: finance } } } } } }
              - { object: deployment/billing, has: { spec: { template: { spec: { nodeSelector: { kubernetes.io/hostname: node-2 } } } } } }
              - object: deployment/billing
                where: >-
                  object.spec.template.spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms.all(t,
                  (t.?matchExpressions.orValue([]) + t.?matchFields.orValue([])).exists(e,
                  e.operator == 'In' && e.values in [['finance'], ['node-2']] || e.operator == 'Exists' && e.key == 'team'))
      - title: node-2 stays closed to other pods
        points: 0
        always:
          object: node/node-2
          has: { spec: { taints: [{ key: team, value: finance, effect: NoSchedule }] } }
    hints:
      - when:
          not:
            object: node/node-2
            has: { spec: { taints: [{ key: team, value: finance, effect: NoSchedule }] } }
        say: Without its taint, the node accepts every pod. Click **Undo**, and change `billing`.
        mistake: kubectl taint node node-2 team-
      - when: { object: deployment/billing, where: has(object.spec.template.spec.nodeName) }
        say: "`nodeName` bypasses the scheduler, and ties the pods to one machine. Remove it, and let the pods tolerate the taint."
        mistake: kubectl patch deployment billing -p '{"spec":{"template":{"spec":{"nodeName":"node-2"}}}}'
      - when:
          object: deployment/billing
          has: { spec: { template: { spec: { nodeSelector: null, affinity: null } } } }
        say: A toleration allows a node, but only the selector sends the pods there. Put it back.
        mistake: |
          kubectl patch deployment billing --type=json -p '[{"op":"remove","path":"/spec/template/spec/nodeSelector"}]'
      - when:
          object: deployment/billing
          has: { spec: { template: { spec: { tolerations: [{ effect: NoExecute }] } } } }
        say: The toleration has another effect than the taint.
        mistake: |
          kubectl patch deployment billing -p '{"spec":{"template":{"spec":{"tolerations":[{"key":"team","value":"finance","effect":"NoExecute"}]}}}}'
      - when:
          object: deployment/billing
          has: { spec: { template: { spec: { tolerations: [{ key: team, value: null, operator: null }] } } } }
        say: "A toleration without a value matches only a taint without one. Add the value, or `operator: Exists`."
        mistake: |
          kubectl patch deployment billing -p '{"spec":{"template":{"spec":{"tolerations":[{"key":"team","effect":"NoSchedule"}]}}}}'
      - when: { requested: delete, resource: pods }
        say: New pods come from the same template, so they have the same fault. Their events say what keeps them off the node.
        mistake: kubectl delete pods -l app=billing --wait=false
      - say: "`kubectl describe node node-2` shows its taints."
      - say: The pod template needs a toleration with the key, value and effect of the taint.
    solution: |
      # Two nodes do not match the selector, and one has a taint that the pods do not tolerate.
      kubectl events --types=Warning
      # The taint is team=finance:NoSchedule.
      kubectl describe node node-2 | grep Taints
      kubectl edit deployment billing <<'DIFF'
       nodeSelector:
         team: finance
      +tolerations:
      +- key: team
      +  value: finance
      +  effect: NoSchedule
      DIFF
    explanation: "A reserved node needs both: the taint keeps others away, and the selector keeps your own pods there."
    trace: { object: pods, labels: app=billing }
review:
  - The selector allowed only `node-2`.
  - That node has a taint, which the pods did not tolerate.
  - So no node was left.
