apiVersion: apps/v1
kind: Deployment
metadata:
  name: cache
spec:
  selector:
    matchLabels:
      app: cache
  template:
    metadata:
      labels:
        app: cache
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: cache
          image: polinux/stress
          # This program fills 150 MiB of memory.
          command: ["stress", "--vm", "1", "--vm-bytes", "150M", "--vm-hang", "0"]
          resources:
            requests:
              cpu: 100m
              memory: 50Mi
            limits:
              cpu: 500m
              memory: 100Mi
