apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: api-to-db
spec:
  # The pods that this policy protects
  podSelector:
    matchLabels:
      app: db
  ingress:
    - from:
        # The pods that may connect to them
        - podSelector:
            matchLabels:
              app: change-me
      ports:
        - port: 6379
