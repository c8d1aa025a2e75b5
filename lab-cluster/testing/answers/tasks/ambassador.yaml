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
wrong:
  - |
    p=$(kubectl -n <namespace> get cm proxy -o yaml | grep -oE 'listen [0-9]+' | cut -d' ' -f2)
    kubectl -n <namespace> patch deploy <app> -p '{"spec":{"template":{"spec":{"containers":[{"name":"proxy","image":"nginx:1.27","volumeMounts":[{"name":"c","mountPath":"/etc/nginx/conf.d"}]}],"volumes":[{"name":"c","configMap":{"name":"proxy"}}]}}}}'
    kubectl -n <namespace> expose deploy <app> --port=$p
