right:
  - |
    kubectl -n <namespace> patch deployment <app> -p 'spec: { template: { spec: { securityContext: { runAsUser: 1000, runAsNonRoot: true, seccompProfile: { type: RuntimeDefault } } } } }'
    kubectl -n <namespace> patch deployment <app> -p 'spec: { template: { spec: { containers: [{ name: busybox, securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } } }] } } }'
    kubectl label namespace <namespace> pod-security.kubernetes.io/{enforce,warn}=restricted pod-security.kubernetes.io/enforce-version=latest
