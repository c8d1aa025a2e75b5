right:
  - |
    kubectl -n <namespace> delete services --all
    kubectl -n <namespace> expose deployment <app> --port=80
    kubectl -n <namespace> expose deployment <other> --port=80 --target-port=<port>
wrong:
  - replace: set selector service <app> app=<app>
    with: label pods -l app=<app> tier=web
