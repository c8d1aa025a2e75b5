right:
  - |
    kubectl create clusterrole patcher --verb=get,patch --resource=deployments
    kubectl create rolebinding patcher -n shop --clusterrole=patcher --user=system:serviceaccount:ci:deployer
wrong:
  - |
    kubectl create clusterrole patcher --verb=get,patch --resource=deployments
    kubectl create rolebinding patcher -n shop --clusterrole=patcher --serviceaccount=ci:deployer --group=system:serviceaccounts:ci
  - replace: "+  - apps"
    with: '+  - "*"'
