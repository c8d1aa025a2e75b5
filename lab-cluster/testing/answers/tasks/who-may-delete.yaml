right:
  - |
    echo <person> > /opt/answers/user.txt
    kubectl -n <namespace> create role janitor --verb=delete --resource=pods,secrets
    kubectl -n <namespace> create rolebinding janitor --role=janitor --serviceaccount=<namespace>:janitor
    kubectl -n <namespace> create role team-<culprit.a> --verb=get,list --resource=pods,secrets --dry-run=client -o yaml | kubectl replace -f -
