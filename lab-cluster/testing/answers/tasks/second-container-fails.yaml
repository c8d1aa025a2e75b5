right:
  - |
    kubectl -n <namespace> logs deployment/<app> -c status --previous > /opt/answers/error.log
    kubectl -n <namespace> patch deployment <app> -p 'spec: { template: { spec: { containers: [{ name: status, command: [/http-echo, -listen, "0.0.0.0:<port>"] }] } } }'
