right:
  - |
    kubectl expose deploy db --port=6379
    kubectl create service externalname database --external-name=db.default.svc.cluster.local
  - kubectl expose deploy db --name=database --port=6379 --cluster-ip=None
wrong:
  - kubectl run database --image=redis:7 --port=6379 --expose
