apiVersion: apps/v1
kind: Deployment
metadata:
  name: search
spec:
  selector:
    matchLabels:
      app: search
  template:
    metadata:
      labels:
        app: search
    spec:
      containers:
        - name: search
          image: lab/search:1
          livenessProbe:
            httpGet:
              path: /
              port: 8080
            periodSeconds: 2
