apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: archive
provisioner: disk.csi.cloud.lab
volumeBindingMode: WaitForFirstConsumer
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: uploads
spec:
  accessModes:
    - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: archive
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: uploads
spec:
  replicas: 1
  selector:
    matchLabels:
      app: uploads
  template:
    metadata:
      labels:
        app: uploads
    spec:
      terminationGracePeriodSeconds: 1
      volumes:
        - name: data
          persistentVolumeClaim:
            claimName: uploads
      containers:
        - name: uploads
          image: nginx:1.27
          volumeMounts:
            - name: data
              mountPath: /data
