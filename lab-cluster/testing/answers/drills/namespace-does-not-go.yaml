right:
  - kubectl get cm -n old -o json | jq '.items[].metadata.finalizers = []' | kubectl replace -f -
