# The agent of the network plugin Flannel, on each node.
image: ghcr.io/flannel-io/flannel
aliases: [flannel/flannel, quay.io/coreos/flannel]
sizeMB: 33
component: flannel
onlyWith: --kube-subnet-mgr
ports: []
healthPorts: []
startTime: 200ms
memory: 14Mi
contents: busybox
executables: [/opt/bin/flanneld]
