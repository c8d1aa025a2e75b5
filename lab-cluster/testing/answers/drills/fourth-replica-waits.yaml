right:
  - |
    kubectl patch deploy api -p 'spec: {template: {spec: {affinity: null, topologySpreadConstraints: [{maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchExpressions: [{key: app, operator: In, values: [api]}]}}]}}}'
wrong:
  - |
    kubectl patch deploy api -p 'spec: {template: {spec: {affinity: null, topologySpreadConstraints: [{maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule}]}}}'
harmless:
  "kubectl edit: change preferredDuringSchedulingIgnoredDuringExecution.weight": Every weight asks for spreading.
