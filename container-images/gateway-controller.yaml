# A controller of the Gateway API, made for this simulation. Its options are --controller-name and --create-class.
image: kubelab/gateway-controller
tags:
  newest: ["1"]
sizeMB: 12
component: gateway-controller
ports: [8081]
healthPorts: []
healthPaths:
  - { port: 8081, paths: [/healthz, /readyz] }
startTime: 300ms
memory: 40Mi
stop: { after: 50ms }
contents: none
executables: [gateway-controller]
user: "65532:65532"
