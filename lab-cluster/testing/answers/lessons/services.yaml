3:
  right:
    - replace: get endpointslices
      with: get endpointslices -o yaml
2:
  right:
    - 'kubectl exec client -- sh -c ''for i in 1 2 3; do curl -s web | grep "Hostname: web-"; echo; done'''
