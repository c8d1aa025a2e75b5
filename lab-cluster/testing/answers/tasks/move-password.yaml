right:
  - |
    printf 'user=<person>\npassword=<token>\n' > db.env
    kubectl -n <namespace> create secret generic <app>-db --from-env-file=db.env
    kubectl -n <namespace> set env deployment/<app> --from=secret/<app>-db --prefix=DB_
wrong:
  - replace: password=<token>
    with: password=$'<token>\n'
