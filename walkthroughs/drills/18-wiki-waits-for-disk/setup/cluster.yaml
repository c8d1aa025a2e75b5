apiVersion: apps/v1
kind: Deployment
metadata:
  name: wiki
spec:
  replicas: 1
  selector:
    matchLabels:
      app: wiki
  template:
    metadata:
      labels:
        app: wiki
    spec:
      terminationGracePeriodSeconds: 1
      volumes:
        - name: data
          persistentVolumeClaim:
            claimName: wiki
      containers:
        - name: wiki
          image: nginx:1.27
          volumeMounts:
            - name: data
              mountPath: /data
