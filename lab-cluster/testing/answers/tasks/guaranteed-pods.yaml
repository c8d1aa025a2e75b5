right:
  - |
    kubectl -n <namespace> get pods -o jsonpath='{range .items[?(@.status.qosClass=="BestEffort")]}pod/{.metadata.name}{"\n"}{end}' > /opt/answers/pods.txt
    kubectl -n <namespace> patch deployment <app> -p '
    spec:
      template:
        spec:
          initContainers:
            - { name: prepare, resources: { limits: { cpu: <cpu>, memory: 134217728 } } }
          containers:
            - { name: web, resources: { requests: { cpu: <cpu> }, limits: { cpu: <cpu>, memory: 134217728 } } }'
