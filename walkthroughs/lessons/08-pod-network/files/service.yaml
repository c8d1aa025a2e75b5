apiVersion: v1
kind: Service
metadata:
  name: server
spec:
  clusterIP: 10.244.1.99
  selector:
    app: server
  ports:
    - port: 80
