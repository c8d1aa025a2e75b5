right:
  - |
    kubectl -n <namespace> get configmap <app>-site -o yaml | sed 's/TLSv1.2 //' | kubectl replace -f -
    kubectl -n <namespace> delete pods -l app=<app>
  - replace: kubectl -n <namespace> rollout restart deployment/<app>
    with: sleep 100; kubectl -n <namespace> exec deployment/<app> -- nginx -s reload
wrong:
  - replace: +ssl_protocols TLSv1.3;
    with: +ssl_protocols TLSv1.2;
  - replace: +ssl_protocols TLSv1.3;
    with: +ssl_protocols TLSv1.3
