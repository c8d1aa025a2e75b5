right:
  - |
    helm pull lab/backups --version 0.1.0 --untar
    helm install <release> ./backups -n <namespace> --skip-crds
    { helm show crds ./backups; helm get manifest <release> -n <namespace>; } > /opt/answers/backups.yaml
