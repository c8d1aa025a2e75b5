right:
  - |
    kubectl -n <namespace> set image deployment/<app> web=nginx:1.27-alpine
    kubectl -n <namespace> set env deployment/<app> --from=secret/<app>-login
    kubectl -n <namespace> patch deployment <app> -p 'spec: { template: { spec: { volumes: [{ name: pages, configMap: { name: <app>-pages } }] } } }'
wrong:
  - append: kubectl -n <namespace> set env deployment/<app> PASSWORD=<token>
