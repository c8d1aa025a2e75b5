right:
  - |
    kubectl -n <namespace> create quota <colour> --hard=count/pods=<pods>,memory=2147483648,services.nodeports=0
    kubectl -n <namespace> apply -f - <<'END'
    apiVersion: v1
    kind: LimitRange
    metadata: { name: <colour> }
    spec:
      limits:
        - type: Container
          defaultRequest: { memory: <size.request> }
          default: { memory: <size.limit> }
          max: { memory: 0.5Gi }
    END
    kubectl -n <namespace> run <app> --image=nginx:1.27
