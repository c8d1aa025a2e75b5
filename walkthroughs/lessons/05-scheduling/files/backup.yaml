apiVersion: v1
kind: Pod
metadata:
  name: backup
spec:
  nodeSelector:
    disk: ssd
  containers:
    - name: backup
      image: nginx:1.27
