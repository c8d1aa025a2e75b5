right:
  - |
    kubectl -n <namespace> get pod <app> -o json | jq '{ apiVersion: "apps/v1", kind: "Deployment", metadata: { name: .metadata.name }, spec: {
      replicas: <replicas>, selector: { matchLabels: .metadata.labels },
      template: { metadata: { labels: .metadata.labels }, spec: (.spec | del(.nodeName)) } } }' > deployment.json
    kubectl -n <namespace> delete pod <app> --now
    kubectl -n <namespace> create -f deployment.json
