# An init container that installs the programs and the configuration of the network plugin Calico on its node.
image: calico/cni
aliases: [quay.io/calico/cni]
sizeMB: 70
component: calico-cni
ports: []
healthPorts: []
startTime: 200ms
executables: [/opt/cni/bin/install, /opt/cni/bin/calico-ipam]
