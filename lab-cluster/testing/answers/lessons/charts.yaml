2:
  wrong:
    - kubectl scale deploy greeter --replicas=3
4:
  wrong:
    - kubectl set env deploy/greeter GREETING=2030
1:
  right:
    - helm upgrade --install greeter greeter/
