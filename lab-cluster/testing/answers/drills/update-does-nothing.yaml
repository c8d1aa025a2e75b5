right:
  - kubectl get deploy api -o json | jq 'del(.spec.paused)' | kubectl replace -f -
wrong:
  - |
    kubectl scale deploy api --replicas=1
    kubectl rollout resume deploy api
