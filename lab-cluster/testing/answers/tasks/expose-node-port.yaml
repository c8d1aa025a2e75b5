right:
  - |
    kubectl -n <namespace> patch deployment <app> -p '
    spec:
      template:
        spec:
          containers: [{ name: http-echo, ports: [{ name: web, containerPort: <port> }] }]'
    kubectl -n <namespace> expose deployment <app> --type=NodePort --port=80 --target-port=web
    kubectl -n <namespace> patch service <app> -p '{"spec":{"ports":[{"port":80,"nodePort":<nodePort>}]}}'
