right:
  - |
    kubectl patch deploy search -p 'spec: {template: {spec: {nodeSelector: null, affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: disk, operator: In, values: [ssd]}]}]}}}}}}'
wrong:
  - |
    kubectl patch deploy search -p 'spec: {template: {spec: {nodeSelector: null, affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: disk, operator: In, values: [ssd, hdd]}]}]}}}}}}'
  - replace: "+  disk: ssd"
    with: "+  kubernetes.io/hostname: node-3"
