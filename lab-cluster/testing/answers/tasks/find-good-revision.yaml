right:
  - |
    echo <plan.revision> > /opt/answers/revision.txt
    kubectl -n <namespace> set env deployment/<app> MODE=<plan.mode> BUILD=<token>-<plan.mode>
    sleep 20
    kubectl -n <namespace> patch deployment <app> -p 'spec: { paused: true }'
