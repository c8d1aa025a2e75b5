right:
  - |
    helm repo add lab https://charts.lab.example/
    kubectl create namespace <namespace>
    echo '{ replicaCount: <replicas>, service: { type: NodePort, nodePort: <port> } }' > values.yaml
    helm upgrade --install <release> lab/web --version 1.1.0 -n <namespace> -f values.yaml
