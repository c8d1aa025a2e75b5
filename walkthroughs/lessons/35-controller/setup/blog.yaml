apiVersion: lab.example/v1
kind: Website
metadata:
  name: blog
spec:
  replicas: 2
