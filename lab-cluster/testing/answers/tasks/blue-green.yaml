right:
  - |
    kubectl -n <namespace> get deployment <app>-<colour> -o yaml | sed 's/<colour>/<shade>/g; s/2.4.62/2.4.63/' | kubectl create -f -
    kubectl -n <namespace> rollout status deployment/<app>-<shade>
    kubectl -n <namespace> delete service <app>
    kubectl -n <namespace> expose deployment <app>-<shade> --name=<app> --port=80
