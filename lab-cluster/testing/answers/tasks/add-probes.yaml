right:
  - |
    kubectl -n <namespace> patch deployment <app> -p '
    spec:
      template:
        spec:
          containers:
            - name: nginx
              ports: [{ name: http, containerPort: 80 }]
              startupProbe: { tcpSocket: { port: http }, periodSeconds: 5, failureThreshold: 11, initialDelaySeconds: 10 }
              readinessProbe: { httpGet: { path: /, port: http }, periodSeconds: <period> }
              livenessProbe: { exec: { command: [sh, -c, cat /etc/nginx/nginx.conf] }, periodSeconds: <delay>, failureThreshold: 2 }'
wrong:
  - replace: "[cat, "
    with: "[cat "
