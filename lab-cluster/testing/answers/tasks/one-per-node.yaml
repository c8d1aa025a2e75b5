right:
  - |
    kubectl -n <namespace> apply -f - <<'END'
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: <app>, labels: { app: <app> } }
    spec:
      replicas: 3
      selector: { matchLabels: { app: <app> } }
      template:
        metadata: { labels: { app: <app> } }
        spec:
          containers: [{ name: web, image: nginx:1.27 }]
          affinity:
            nodeAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                nodeSelectorTerms:
                  - matchExpressions: [{ key: disk, operator: In, values: [nvme] }]
                  - matchExpressions: [{ key: disk, operator: In, values: [ssd] }]
            podAntiAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                - { topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: <app> } } }
    END
    sleep 20
    kubectl -n <namespace> get pods --field-selector status.phase=Pending -o name > /opt/answers/pending.txt
