apiVersion: v1
kind: Pod
metadata:
  name: debug
spec:
  containers:
    - name: debug
      image: busybox:1.37
      command: ["sleep", "infinity"]
      securityContext:
        privileged: true
