# The agent of the network plugin Calico, on each node.
image: calico/node
aliases: [quay.io/calico/node]
sizeMB: 150
component: calico-node
ports: [9099]
healthPorts: []
healthPaths:
  - { port: 9099, paths: [/liveness, /readiness] }
startTime: 500ms
memory: 120Mi
executables: [/usr/sbin/start_runit]
# Probes ask with it whether the agent is ready.
tools: [/bin/calico-node]
