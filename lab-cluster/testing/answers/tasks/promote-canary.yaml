right:
  - |
    kubectl -n <namespace> get deployment <app>-canary -o yaml | sed 's/<app>-canary/<app>/; s/replicas: 2/replicas: 5/' > new.yaml
    kubectl -n <namespace> delete deployments --all
    kubectl create -f new.yaml
