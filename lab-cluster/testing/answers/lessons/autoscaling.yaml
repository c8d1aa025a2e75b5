1:
  right:
    - kubectl top pods -A
2:
  wrong:
    - replace: 50%
      with: 80%
4:
  harmless:
    "kubectl scale: change --replicas": More customers raise the load, too.
