right:
  - |
    kubectl -n <namespace> patch deployment <app> -p '
    spec:
      template:
        spec:
          volumes: [{ name: proxy, configMap: { name: proxy } }]
          initContainers:
            - name: proxy
              image: nginx:1.27
              restartPolicy: Always
              volumeMounts: [{ name: proxy, mountPath: /etc/nginx/conf.d }]'
    kubectl -n <namespace> get configmap proxy -o yaml
    kubectl -n <namespace> create service clusterip <app> --tcp=80:<port>
