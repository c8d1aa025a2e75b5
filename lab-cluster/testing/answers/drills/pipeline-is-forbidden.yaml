right:
  - |
    kubectl create clusterrole patcher --verb=get,patch --resource=deployments
    kubectl create rolebinding patcher -n shop --clusterrole=patcher --user=system:serviceaccount:ci:deployer
wrong:
  - |
    kubectl -n shop patch role deployer --type=json -p '[{"op":"replace","path":"/rules/0/apiGroups/0","value":"apps"}]'
    kubectl -n shop set subject rolebinding deployer --serviceaccount=ci:deployer
  - |
    kubectl create clusterrole patcher --verb=get,patch --resource=deployments
    kubectl create rolebinding patcher -n shop --clusterrole=patcher --serviceaccount=ci:deployer --group=system:serviceaccounts:ci
  - replace: "+  - apps"
    with: '+  - "*"'
