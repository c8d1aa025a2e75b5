apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: kept
provisioner: change-me
reclaimPolicy: Delete
volumeBindingMode: WaitForFirstConsumer
allowVolumeExpansion: false
