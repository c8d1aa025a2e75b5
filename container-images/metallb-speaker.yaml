# Announces the addresses of Services to the network, on each node.
image: quay.io/metallb/speaker
aliases: [metallb/speaker]
tags:
  newest: [v0.16.1]
  words: [main]
sizeMB: 26
component: metallb-speaker
ports: [7472]
healthPorts: [17472]
healthPaths:
  - { port: 7472, paths: [/metrics] }
  - { port: 17472, paths: [/healthz, /readyz] }
startTime: 100ms
memory: 20Mi
stop: { after: 50ms }
executables: [/speaker]
# The chart's init containers copy helper programs to the containers of FRR.
tools: [/cp-tool]
