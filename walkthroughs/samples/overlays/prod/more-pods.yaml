# A patch has only what changes.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: notes
spec:
  replicas: 3
