right:
  - |
    kubectl -n <namespace> patch deployment <app> -p '
    spec:
      paused: false
      minReadySeconds: <seconds>
      revisionHistoryLimit: <history>
      strategy: { type: RollingUpdate, rollingUpdate: { maxSurge: <surge>, maxUnavailable: 0 } }'
    kubectl -n <namespace> set image deployment/<app> '*'=docker.io/httpd:2.4.63
    kubectl -n <namespace> rollout status deployment/<app>
harmless:
  "kubectl edit: drop type": The field has this value by default.
