4:
  right:
    - replace: get pvc,pv
      with: get pvc -o json
