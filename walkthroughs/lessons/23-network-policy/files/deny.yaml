apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: protect-db
spec:
  podSelector:
    matchLabels:
      app: db
  policyTypes: [Ingress]
