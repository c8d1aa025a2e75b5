# Kubernetes' example of a driver for dynamic resource allocation. Its GPUs are made up, also in a real cluster.
image: registry.k8s.io/dra-example-driver/dra-example-driver
sizeMB: 60
component: dra-example-driver
onlyWith: dra-example-kubeletplugin
ports: [51515]
startTime: 200ms
memory: 12Mi
contents: busybox
executables: [/usr/bin/dra-example-kubeletplugin]
