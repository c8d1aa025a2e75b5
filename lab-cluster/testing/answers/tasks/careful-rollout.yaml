right:
  - |
    kubectl -n <namespace> patch deploy <app> -p '{"spec":{"minReadySeconds":<seconds>,"revisionHistoryLimit":<history>,"strategy":{"type":"RollingUpdate","rollingUpdate":{"maxSurge":<surge>,"maxUnavailable":0}},"paused":null,"template":{"spec":{"containers":[{"name":"httpd","image":"docker.io/httpd:2.4.63"}]}}}}'
    kubectl -n <namespace> rollout status deploy/<app>
  - |
    kubectl -n <namespace> patch deployment <app> -p '
    spec:
      paused: false
      minReadySeconds: <seconds>
      revisionHistoryLimit: <history>
      strategy: { type: RollingUpdate, rollingUpdate: { maxSurge: <surge>, maxUnavailable: 0 } }'
    kubectl -n <namespace> set image deployment/<app> '*'=docker.io/httpd:2.4.63
    kubectl -n <namespace> rollout status deployment/<app>
wrong:
  - |
    kubectl -n <namespace> set image deploy/<app> httpd=httpd:2.4.63
    kubectl -n <namespace> rollout resume deploy/<app>
    kubectl -n <namespace> rollout status deploy/<app>
    kubectl -n <namespace> patch deploy <app> -p '{"spec":{"minReadySeconds":<seconds>,"revisionHistoryLimit":<history>,"strategy":{"type":"RollingUpdate","rollingUpdate":{"maxSurge":<surge>,"maxUnavailable":0}}}}'
    kubectl -n <namespace> rollout status deploy/<app>
harmless:
  "kubectl edit: drop type": The field has this value by default.
