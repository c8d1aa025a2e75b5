right:
  - |
    kubectl -n <namespace> create rolebinding lister --role=pod-reader --user=system:serviceaccount:<namespace>:<app>
    kubectl -n <namespace> patch deployment <app> -p 'spec: { template: { spec: { serviceAccountName: <app> } } }'
wrong:
  - append: |-
      kubectl -n <namespace> create role peek --verb=get --resource=secrets
      kubectl -n <namespace> create rolebinding peek --role=peek --serviceaccount=<namespace>:default
