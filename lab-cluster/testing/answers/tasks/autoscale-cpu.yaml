right:
  - |
    kubectl -n <namespace> set resources deployment <app> --limits=cpu=0.2
    kubectl -n <namespace> apply -f - <<'END'
    apiVersion: autoscaling/v2
    kind: HorizontalPodAutoscaler
    metadata: { name: <app> }
    spec:
      scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: <app> }
      minReplicas: <replicas>
      maxReplicas: <most>
      metrics: [{ type: Resource, resource: { name: cpu, target: { type: Utilization, averageUtilization: <percent> } } }]
      behavior: { scaleDown: { stabilizationWindowSeconds: <window> } }
    END
