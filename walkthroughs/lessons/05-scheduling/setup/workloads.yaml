# These pods leave room for a pod with 1 CPU only on node-2.
apiVersion: v1
kind: Pod
metadata:
  name: database
spec:
  nodeName: node-1
  containers:
    - name: database
      image: redis:7.4
      resources: { requests: { cpu: 3500m } }
---
apiVersion: v1
kind: Pod
metadata:
  name: shop
spec:
  nodeName: node-3
  containers:
    - name: shop
      image: nginx:1.27
      resources: { requests: { cpu: 3200m } }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: demo
spec:
  selector:
    matchLabels: { app: demo }
  template:
    metadata:
      labels: { app: demo }
    spec:
      nodeSelector: { kubernetes.io/hostname: node-2 }
      containers:
        - name: demo
          image: nginx:1.27
          resources: { requests: { cpu: "2" } }
