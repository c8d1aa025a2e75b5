right:
  - |
    kubectl delete deploy shop
    kubectl create deploy shop --image=docker.io/library/nginx:1.27-alpine --replicas=2
wrong:
  - kubectl set image pods -l app=shop shop=nginx:1.27
