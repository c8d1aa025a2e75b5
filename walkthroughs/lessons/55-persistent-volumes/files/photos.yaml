apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: photos
spec:
  storageClassName: kept
  accessModes: [ReadWriteOnce]
  resources:
    requests:
      storage: 1Gi
---
apiVersion: v1
kind: Pod
metadata:
  name: gallery
spec:
  containers:
    - name: nginx
      image: nginx:1.27
      volumeMounts:
        - name: photos
          mountPath: /photos
  volumes:
    - name: photos
      persistentVolumeClaim:
        claimName: photos
