5:
  wrong:
    - kubectl get websites -o custom-columns=NAME:.metadata.name,REPLICAS:.spec.replicas
