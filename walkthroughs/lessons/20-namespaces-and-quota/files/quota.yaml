apiVersion: v1
kind: ResourceQuota
metadata:
  name: budget
  namespace: dev
spec:
  hard:
    pods: "10"
