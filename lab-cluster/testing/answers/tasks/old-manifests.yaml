right:
  - |
    kubectl api-resources | grep -E 'deployments|poddisruptionbudgets|cronjobs'
    sed -i -e 's,extensions/v1beta1,apps/v1,; s,/v1beta1,/v1,' \
      -e 's/^  replicas:.*/&\n  selector: { matchExpressions: [{ key: app, operator: In, values: [<app>] }] }/' /opt/course/<app>.yaml
    kubectl create -f /opt/course/<app>.yaml
