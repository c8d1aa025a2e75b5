right:
  - |
    kubectl get ingressclasses
    kubectl -n <namespace> expose deployment <other> --name=status --port=80 --target-port=5678
    kubectl -n <namespace> create ingress <colour> --annotation=kubernetes.io/ingress.class=nginx --rule='<colour>.example/<app>*=<app>:<port>' --rule='<colour>.example/status=status:80'
wrong:
  - replace: /status=
    with: /status*=
