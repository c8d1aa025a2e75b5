# The mistake that docs/use/try.md shows: the Secret's name is misspelt.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: api
spec:
  selector:
    matchLabels: { app: api }
  template:
    metadata:
      labels: { app: api }
    spec:
      containers:
        - name: api
          image: nginx:1.27
          envFrom:
            - secretRef: { name: logns }
---
apiVersion: v1
kind: Secret
metadata:
  name: logins
stringData:
  USER: shop
