right:
  - |
    kubectl -n <namespace> get deployment <app> -o yaml |
      sed 's/^  name: <app>$/&-canary/; s/track: stable/release: next/; s/nginx:1.26/nginx:1.27/' | kubectl create -f -
    kubectl -n <namespace> scale deployment <app>-canary --replicas=<split.new>
    kubectl -n <namespace> scale deployment <app> --replicas=<split.old>
wrong:
  - append: kubectl -n <namespace> set image deployment/<app> web=nginx:1.27
