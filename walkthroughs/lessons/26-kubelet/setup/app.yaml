apiVersion: v1
kind: Pod
metadata:
  name: app
spec:
  nodeName: node-1
  containers:
    - name: app
      image: busybox:1.37
      command: ["sleep", "infinity"]
      resources:
        limits:
          memory: 64Mi
