right:
  - kubectl get deploy coredns -n kube-system -o json | jq '.spec.replicas = 3' | kubectl replace -f -
