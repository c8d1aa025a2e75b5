right:
  - |
    kubectl patch deploy audit -n secure -p 'spec: {template: {spec: {containers: [{name: audit, securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}}], securityContext: {runAsNonRoot: true, runAsUser: 65534, seccompProfile: {type: RuntimeDefault}}}}}'
wrong:
  - |
    kubectl label ns secure --overwrite pod-security.kubernetes.io/enforce=baseline
    kubectl rollout restart deploy audit -n secure
    sleep 20
    kubectl label ns secure --overwrite pod-security.kubernetes.io/enforce=restricted
harmless:
  "kubectl edit: change securityContext.runAsUser": Every user but root is right.
