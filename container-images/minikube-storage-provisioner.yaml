# Makes a folder on a node for each claim of minikube's StorageClass.
image: gcr.io/k8s-minikube/storage-provisioner
sizeMB: 9
component: storage-provisioner
startTime: 100ms
memory: 10Mi
stop: { after: 50ms }
contents: none
