right:
  - |
    for kind in nodes persistentvolumes; do
      kubectl create clusterrole read-$kind --verb=get --verb=list --resource=$kind
      kubectl create clusterrolebinding read-$kind --clusterrole=read-$kind --group=<colour>-auditors
    done
    kubectl create clusterrole key --verb=get --resource=secrets --resource-name=<app>-key
    kubectl -n <namespace> create rolebinding key --clusterrole=key --user=<person>
wrong:
  - replace: --group=<colour>-auditors
    with: --group=system:authenticated
