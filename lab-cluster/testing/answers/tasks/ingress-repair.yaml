right:
  - |
    kubectl -n <namespace> delete ingress <app>
    kubectl -n <namespace> create ingress <app> --rule='www.<app>.example/*=<app>-web:<port>' --rule='<app>.example/*=<app>-web:<port>'
