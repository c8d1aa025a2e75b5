apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: reports
spec:
  storageClassName: change-me
  accessModes: [ReadWriteMany]
  resources:
    requests:
      storage: 2Gi
