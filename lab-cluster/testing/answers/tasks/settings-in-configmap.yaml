right:
  - |
    kubectl -n <namespace> create configmap <app>-config --from-literal=theme=<colour> --from-literal=app.ini="$(cat /opt/course/settings.ini)"
    kubectl -n <namespace> patch deployment <app> -p '
    spec:
      template:
        spec:
          volumes: [{ name: config, configMap: { name: <app>-config, items: [{ key: app.ini, path: file }] } }]
          containers:
            - name: nginx
              env: [{ name: APP_THEME, valueFrom: { configMapKeyRef: { name: <app>-config, key: theme } } }]
              volumeMounts: [{ name: config, mountPath: /etc/nginx/app.ini, subPath: file, readOnly: true }]'
