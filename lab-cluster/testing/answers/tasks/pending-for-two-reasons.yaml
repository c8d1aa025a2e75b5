right:
  - |
    kubectl patch node <node> -p 'spec: { unschedulable: false }'
    kubectl -n <namespace> rollout restart deployment/<app>
    kubectl -n <namespace> set resources deployment <other> --requests=memory=65536Ki --limits=memory=128Mi
