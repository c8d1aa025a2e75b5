right:
  - |
    kubectl patch deploy api -p 'spec: {template: {spec: {containers: [{name: api, ports: [{name: http, containerPort: 8080}]}]}}}'
    kubectl patch svc api -p 'spec: {ports: [{port: 80, targetPort: http}]}'
wrong:
  - kubectl set image deploy/api api=nginx:1.27
