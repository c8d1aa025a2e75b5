right:
  - |
    helm get values <release> -n <namespace> -o yaml > values.yaml
    echo 'replicaCount: <replicas>' >> values.yaml
    helm upgrade <release> lab/web --version 2.0.0 -n <namespace> -f values.yaml
