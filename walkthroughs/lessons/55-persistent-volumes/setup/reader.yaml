apiVersion: apps/v1
kind: Deployment
metadata:
  name: reader
spec:
  selector:
    matchLabels: { app: reader }
  template:
    metadata:
      labels: { app: reader }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: reader
          image: busybox:1.37
          command: [sh, -c, "cat /data/report.txt; sleep infinity"]
          volumeMounts: [{ name: data, mountPath: /data }]
      volumes: [{ name: data, persistentVolumeClaim: { claimName: reports } }]
