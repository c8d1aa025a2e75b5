apiVersion: apps/v1
kind: Deployment
metadata:
  name: customers
spec:
  replicas: 0
  selector:
    matchLabels:
      app: customers
  template:
    metadata:
      labels:
        app: customers
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: customers
          image: busybox:1.37
          command: ["sh", "-c", "while sleep 0.1; do wget -q -O /dev/null http://shop; done"]
