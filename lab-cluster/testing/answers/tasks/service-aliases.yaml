right:
  - |
    kubectl -n <second> create service clusterip <other> --clusterip=None --tcp=5678
    kubectl -n <namespace> create service externalname <app> --external-name=<other>.<second>.svc.cluster.local --tcp=5678
    kubectl -n <namespace> patch service <app> -p 'spec: { externalName: <other>.<second>.svc.cluster.local. }'
