6:
  wrong:
    - replace: =2
      with: =1
3:
  right:
    - echo 'curl -s cart.shop.svc.cluster.local' | kubectl exec -i client -- sh
