apiVersion: apps/v1
kind: Deployment
metadata:
  name: counter
spec:
  strategy:
    type: Recreate
  selector:
    matchLabels:
      app: counter
  template:
    metadata:
      labels:
        app: counter
    spec:
      containers:
        - name: counter
          image: lab/counter:1
          volumeMounts:
            - name: data
              mountPath: /data
      volumes:
        - name: data
          emptyDir: {}
