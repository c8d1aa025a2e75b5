# Assigns addresses to Services of type LoadBalancer.
image: quay.io/metallb/controller
aliases: [metallb/controller]
tags:
  newest: [v0.16.1]
sizeMB: 26
component: metallb-controller
ports: [7472]
startTime: 100ms
memory: 20Mi
stop: { after: 50ms }
contents: none
executables: [/controller]
