3:
  right:
    - kubectl logs -p pod/worker --timestamps --tail=1
  wrong:
    - kubectl get pod worker -o yaml
