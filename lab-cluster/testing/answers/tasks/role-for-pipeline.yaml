right:
  - |
    kubectl -n <namespace> create serviceaccount <app>-ci
    kubectl create clusterrole <app>-deployer --verb=update --verb=create --resource=<kind>.apps --resource=deploy
    kubectl -n <namespace> create rolebinding ci --clusterrole=<app>-deployer --user=system:serviceaccount:<namespace>:<app>-ci
wrong:
  - replace: --serviceaccount=<namespace>:<app>-ci
    with: --group=system:serviceaccounts
