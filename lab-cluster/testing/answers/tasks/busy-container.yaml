right:
  - |
    printf '#!/bin/sh\nkubectl top po --containers=true --namespace <namespace> --sort-by=cpu --no-headers\n' > /opt/answers/usage.sh
    printf <role.busy> > /opt/answers/container.txt
    kubectl -n <namespace> patch deployment <app> -p 'spec: { template: { spec: { containers: [{ name: <role.busy>, resources: { requests: { cpu: 50m }, limits: { cpu: <cpu> } } }] } } }'
wrong:
  - append: kubectl -n <namespace> set resources deployment <other> --limits=cpu=0.2
harmless:
  "sh: drop": This command only helps to find the answer.
