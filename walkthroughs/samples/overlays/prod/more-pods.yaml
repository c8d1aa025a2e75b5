# A patch names its object, and has only the fields that change.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: notes
spec:
  replicas: 3
