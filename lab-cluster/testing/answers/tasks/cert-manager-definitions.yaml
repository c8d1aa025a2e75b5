right:
  - |
    for name in $(kubectl get crd | awk '/cert-manager/ { print $1 }'); do echo ---; kubectl get crd $name -o yaml; done > /opt/answers/definitions.yaml
    kubectl explain certs.spec.<field.name> --api-version=cert-manager.io/v1 --recursive > /opt/answers/field.txt
wrong:
  - replace: grep cert-manager.io
    with: grep cert
  - replace: grep cert-manager.io
    with: grep s.cert-manager.io
  - append: kubectl get crds -o yaml | grep cert-manager > /opt/answers/definitions.yaml
  - append: kubectl explain certificate.spec --recursive > /opt/answers/field.txt
