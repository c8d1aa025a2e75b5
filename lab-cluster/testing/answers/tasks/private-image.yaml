right:
  - |
    echo <token> | docker login registry.lab.example -u <person> --password-stdin
    kubectl -n <namespace> create secret generic registry-login --type=kubernetes.io/dockerconfigjson \
      --from-file=.dockerconfigjson=$HOME/.docker/config.json --dry-run=client -o yaml | kubectl replace -f -
    kubectl -n <namespace> patch serviceaccount default -p 'imagePullSecrets: [{ name: registry-login }]'
    kubectl -n <namespace> delete pods --all
