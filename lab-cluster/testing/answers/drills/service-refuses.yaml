right:
  - |
    kubectl patch deploy web -p 'spec: {template: {metadata: {labels: {tier: frontend}}}}'
wrong:
  - |
    kubectl delete svc web
    kubectl expose $(kubectl get rs -o name) --name=web
  - |
    kubectl delete svc web
    kubectl expose deploy web --port=8080 --target-port=80
