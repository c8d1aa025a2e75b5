apiVersion: v1
kind: Pod
metadata:
  name: static
spec:
  containers:
    - name: web
      image: nginx:1.27
