apiVersion: apps/v1
kind: Deployment
metadata:
  name: db
spec:
  replicas: 1
  selector:
    matchLabels:
      app: db
  template:
    metadata:
      labels:
        app: db
    spec:
      containers:
        - name: db
          image: redis:7
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: app
spec:
  replicas: 1
  selector:
    matchLabels:
      app: app
  template:
    metadata:
      labels:
        app: app
    spec:
      terminationGracePeriodSeconds: 1
      initContainers:
        - name: wait
          image: busybox:1.37
          command:
            - sh
            - -c
            - until nc -z -w 2 database 6379; do echo "waiting for database:6379"; sleep 3; done
      containers:
        - name: app
          image: nginx:1.27
