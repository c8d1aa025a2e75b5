right:
  - |
    kubectl create cm health --from-literal=healthz=ok
    kubectl patch deploy site -p 'spec: {template: {spec: {containers: [{name: site, volumeMounts: [{name: health, mountPath: /usr/share/nginx/html/healthz, subPath: healthz}]}], volumes: [{name: health, configMap: {name: health}}]}}}'
wrong:
  - for pod in $(kubectl get pods -l app=site -o name); do kubectl exec $pod -- touch /usr/share/nginx/html/healthz; done
  - |
    kubectl patch deploy site -p 'spec: {template: {spec: {containers: [{name: site, readinessProbe: {httpGet: null, tcpSocket: {port: 80}}}]}}}'
