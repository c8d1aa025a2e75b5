apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: gpu-driver
spec:
  selector:
    matchLabels:
      app: gpu-driver
  template:
    metadata:
      labels:
        app: gpu-driver
    spec:
      nodeSelector:
        gpu: nvidia
      containers:
        - name: driver
          image: busybox:1.37
          command: ["sleep", "infinity"]
      terminationGracePeriodSeconds: 1
