2:
  right:
    - replace: pods -o wide
      with: pod server -o yaml
