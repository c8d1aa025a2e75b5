apiVersion: v1
kind: Namespace
metadata:
  name: secure
  labels:
    pod-security.kubernetes.io/enforce: restricted
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: audit
  namespace: secure
spec:
  replicas: 1
  selector:
    matchLabels:
      app: audit
  template:
    metadata:
      labels:
        app: audit
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: audit
          image: busybox:1.37
          command:
            - sh
            - -c
            - sleep infinity
