right:
  - |
    kubectl -n <namespace> delete hpa <app>
    kubectl -n <namespace> autoscale deployment <app> --min=<replicas> --max=6 --cpu=80%
    kubectl -n <namespace> patch hpa <app> --type=json -p '
    - op: add
      path: /spec/metrics/-
      value: { type: Resource, resource: { name: memory, target: { type: AverageValue, averageValue: <memory> } } }'
