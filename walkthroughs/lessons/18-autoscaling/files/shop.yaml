apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
spec:
  selector:
    matchLabels:
      app: shop
  template:
    metadata:
      labels:
        app: shop
    spec:
      containers:
        - name: shop
          image: registry.k8s.io/hpa-example
          ports:
            - containerPort: 80
          # resources:
          #   requests:
          #     cpu: 200m
