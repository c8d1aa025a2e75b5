right:
  - |
    kubectl -n <namespace> create secret generic <app>-tls --type=kubernetes.io/tls --from-file=tls.crt=/opt/course/site.crt --from-file=tls.key=/opt/course/site.key
    kubectl -n <namespace> create ingress <app> --class=nginx --rule='<app>.example/*=<app>:80,tls=<app>-tls'
