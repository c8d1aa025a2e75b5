apiVersion: apps/v1
kind: Deployment
metadata:
  name: worker
spec:
  replicas: 1
  selector:
    matchLabels:
      app: worker
  template:
    metadata:
      labels:
        app: worker
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: worker
          image: polinux/stress
          command:
            - stress
            - --vm
            - "1"
            - --vm-bytes
            - 250M
            - --vm-hang
            - "0"
          resources:
            requests:
              memory: 64Mi
            limits:
              cpu: 500m
              memory: 128Mi
