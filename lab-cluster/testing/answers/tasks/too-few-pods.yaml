right:
  - |
    kubectl -n <namespace> get quota -o name > /opt/answers/cause.txt
    kubectl -n <namespace> patch deployment <app> -p 'spec: { strategy: { type: Recreate, rollingUpdate: null } }'
    kubectl -n <namespace> set resources deployment <app> --requests=cpu=<plan.each> --limits=cpu=1000m
