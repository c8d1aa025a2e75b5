1:
  right:
    - kubectl describe configmap coredns -n kube-system
3:
  wrong:
    - kubectl exec client -- nslookup mail.corp.example 10.96.0.53
