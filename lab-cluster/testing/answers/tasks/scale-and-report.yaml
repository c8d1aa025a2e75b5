right:
  - |
    kubectl -n <namespace> scale deployment <app> --replicas=0
    kubectl -n <namespace> patch deployment <app> -p 'spec: { template: { spec: { containers: [{ name: nginx, image: <image> }] } } }'
    kubectl -n <namespace> scale deployment <app> --replicas=<replicas>
    sleep 20
    kubectl -n <namespace> get pods -o name | grep <app> > /opt/answers/pods.txt
wrong:
  - append: kubectl -n <namespace> scale deployment <other> --replicas=2
harmless:
  "kubectl get: drop --no-headers": The column has an empty heading.
