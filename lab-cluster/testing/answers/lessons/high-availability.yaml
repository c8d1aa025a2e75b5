1:
  right:
    - kubectl get endpointslice kubernetes -o yaml
    - kubectl describe endpointslices
    - kubectl get endpointslice kubernetes -o json | jq -r '.endpoints[].addresses[]'
  wrong:
    - kubectl get nodes -o wide
2:
  right:
    - kubectl get lease kube-scheduler -n kube-system -o jsonpath={.spec.holderIdentity}
  wrong:
    - kubectl get lease kube-controller-manager -n kube-system
