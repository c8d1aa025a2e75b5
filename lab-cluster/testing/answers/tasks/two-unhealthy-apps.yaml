right:
  - |
    kubectl -n <namespace> get events --field-selector reason=Unhealthy
    echo <other> > /opt/answers/restarts.txt
    kubectl -n <namespace> patch deployment <app> -p 'spec: { template: { spec: { containers: [{ name: web, ports: [{ name: http, containerPort: 80 }], readinessProbe: { httpGet: { port: http } } }] } } }'
    kubectl -n <namespace> get deployment <other> -o yaml | sed 's,path: /<word>,path: /index.html,' | kubectl replace -f -
wrong:
  - append: 'kubectl -n <namespace> patch deployment <app> -p ''spec: { template: { spec: { containers: [{ name: web, readinessProbe: { httpGet: null, exec: { command: ["true"] } } }] } } }'''
