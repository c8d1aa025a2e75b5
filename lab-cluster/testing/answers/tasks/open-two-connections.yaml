right:
  - |
    kubectl -n <namespace> patch pod <extra> -p 'metadata: { labels: { access: <word>, note: client } }'
    kubectl -n <namespace> label pods -l app=<app> role=<shade>
    kubectl -n <namespace> label pods -l app=<app> role=<colour> --overwrite
wrong:
  - append: kubectl -n <namespace> label pod <other> access=<word>
