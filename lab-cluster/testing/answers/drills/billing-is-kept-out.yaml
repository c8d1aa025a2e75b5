right:
  - |
    kubectl patch deploy billing -p 'spec: {template: {spec: {nodeSelector: null, affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: team, operator: In, values: [finance]}]}]}}}, tolerations: [{key: team, operator: Exists}]}}}'
wrong:
  - |
    kubectl taint node node-2 team-
    sleep 10
    kubectl taint node node-2 team=finance:NoSchedule
  - |
    kubectl cordon node-1 node-3
    kubectl patch deploy billing -p 'spec: {template: {spec: {nodeSelector: null, tolerations: [{key: team, operator: Exists}]}}}'
harmless:
  "kubectl edit: drop tolerations.effect": A toleration without an effect matches every effect.
