right:
  - |
    kubectl cordon node-1
    kubectl rollout restart deploy pay
    kubectl rollout status deploy pay
    kubectl drain node-1 --ignore-daemonsets --delete-emptydir-data
wrong:
  - replace: "kubectl get pdb"
    with: "kubectl patch pdb pay -p 'spec: {selector: {matchLabels: {app: other}}}'"
harmless:
  "kubectl drain: drop": The first drain only shows the fault.
