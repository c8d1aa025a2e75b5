3:
  right:
    - replace: get endpointslices
      with: get endpointslices -o yaml
