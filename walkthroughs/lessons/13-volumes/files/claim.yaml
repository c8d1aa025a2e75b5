apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: counter-data
spec:
  accessModes:
    - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
