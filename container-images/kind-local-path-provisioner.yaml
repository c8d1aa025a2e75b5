# Makes a folder on a node for each claim of kind's StorageClass.
image: kindest/local-path-provisioner
sizeMB: 22
component: local-path-provisioner
startTime: 100ms
memory: 10Mi
stop: { after: 50ms }
contents: none
