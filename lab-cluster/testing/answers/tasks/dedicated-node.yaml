right:
  - |
    kubectl label node <node> team=<colour>
    kubectl taint node <node> team=<colour>:NoSchedule
    kubectl -n <namespace> patch deployment <app> -p '
    spec:
      template:
        spec:
          affinity:
            nodeAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                nodeSelectorTerms: [{ matchExpressions: [{ key: team, operator: In, values: [<colour>] }] }]
          tolerations: [{ operator: Exists }]'
wrong:
  - replace: |-
      +nodeSelector:
      +  team: <colour>
    with: |-
      +affinity:
      +  nodeAffinity:
      +    preferredDuringSchedulingIgnoredDuringExecution:
      +    - { weight: 100, preference: { matchExpressions: [{ key: team, operator: In, values: [<colour>] }] } }
harmless:
  "kubectl edit: drop tolerations.effect": A toleration without an effect tolerates every effect.
