right:
  - |
    kubectl -n <namespace> patch deployment <app> -p 'spec: { template: { spec: { priorityClassName: <app>-priority } } }'
    echo '{ apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: { name: <app>-priority } }' |
      yq -o json '.value = <top.below> | .preemptionPolicy = "Never"' | kubectl create -f -
