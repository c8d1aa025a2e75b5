right:
  - |
    curl -sL https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml |
      sed 's/^\( *- \)--cert-dir.*/&\n\1--kubelet-insecure-tls=true/' | kubectl create -f -
    kubectl -n <namespace> get pod <app> -o jsonpath='{.spec.nodeName}' > /opt/answers/node.txt
