2:
  right:
    - replace: pods -o wide
      with: pod server -o yaml
1:
  right:
    - kubectl get nodes -o jsonpath='{.items[*].spec.podCIDR}'
