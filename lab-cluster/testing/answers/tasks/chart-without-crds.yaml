right:
  - |
    echo '{ replicaCount: <replicas>, crds: { <switch>: false } }' > mine.yaml
    tar xzf /opt/course/backups-1.0.0.tgz
    helm template <release> ./backups --namespace <namespace> -f mine.yaml > /opt/answers/release.yaml
  - replace: --set crds.<switch>=false
    with: --show-only templates/deployment.yaml
wrong:
  - replace: --set crds.<switch>=false
    with: --skip-crds
  - append: kubectl apply -f /opt/answers/release.yaml
