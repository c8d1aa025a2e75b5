apiVersion: v1
kind: Pod
metadata:
  name: My_Cache
spec:
  containers:
    - name: redis
      image: redis:7.4
