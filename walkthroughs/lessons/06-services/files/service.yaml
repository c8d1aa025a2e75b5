apiVersion: v1
kind: Service
metadata:
  name: web
spec:
  selector:
    app: change-me
  ports:
    - port: 80
      targetPort: 8080
