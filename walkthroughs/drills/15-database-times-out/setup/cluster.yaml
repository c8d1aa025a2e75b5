apiVersion: v1
kind: Namespace
metadata:
  name: data
---
apiVersion: v1
kind: Namespace
metadata:
  name: shop
---
apiVersion: v1
kind: Namespace
metadata:
  name: test
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: db
  namespace: data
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
apiVersion: v1
kind: Service
metadata:
  name: db
  namespace: data
spec:
  selector:
    app: db
  ports:
    - port: 6379
      targetPort: 6379
---
apiVersion: v1
kind: Pod
metadata:
  name: api
  namespace: shop
  labels:
    app: api
spec:
  terminationGracePeriodSeconds: 1
  containers:
    - name: api
      image: busybox:1.37
      command:
        - sleep
        - infinity
---
apiVersion: v1
kind: Pod
metadata:
  name: blog
  namespace: shop
  labels:
    app: blog
spec:
  terminationGracePeriodSeconds: 1
  containers:
    - name: blog
      image: busybox:1.37
      command:
        - sleep
        - infinity
---
apiVersion: v1
kind: Pod
metadata:
  name: api
  namespace: test
  labels:
    app: api
spec:
  terminationGracePeriodSeconds: 1
  containers:
    - name: api
      image: busybox:1.37
      command:
        - sleep
        - infinity
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: db
  namespace: data
spec:
  podSelector:
    matchLabels:
      app: db
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app: api
      ports:
        - port: 6379
---
apiVersion: v1
kind: Pod
metadata:
  name: report
  namespace: data
  labels:
    app: report
spec:
  terminationGracePeriodSeconds: 1
  containers:
    - name: report
      image: busybox:1.37
      command:
        - sleep
        - infinity
---
apiVersion: v1
kind: Pod
metadata:
  name: api
  namespace: default
  labels:
    app: api
spec:
  terminationGracePeriodSeconds: 1
  containers:
    - name: api
      image: busybox:1.37
      command:
        - sleep
        - infinity
