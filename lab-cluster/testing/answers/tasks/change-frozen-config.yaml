right:
  - |
    kubectl -n <namespace> delete configmap <app>-env
    kubectl -n <namespace> create configmap <app>-env --from-literal=LOG_LEVEL=warn --from-literal=UPSTREAM=<word>.example
    kubectl -n <namespace> patch configmap <app>-env -p 'immutable: true'
    kubectl -n <namespace> delete pods --all
