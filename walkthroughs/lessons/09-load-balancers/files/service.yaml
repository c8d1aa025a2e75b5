apiVersion: v1
kind: Service
metadata:
  name: web
spec:
  type: ClusterIP
  clusterIP: 10.96.0.80
  selector:
    app: web
  ports:
    - port: 80
      # nodePort: 30080
