# The proxy of a Gateway, made for this simulation. It stands in for Envoy and nginx, and gets its routes from a gateway controller.
image: kubelab/gateway-proxy
tags:
  newest: ["1"]
sizeMB: 15
server: [gateway-proxy]
ports: [19000]
startTime: 100ms
memory: 20Mi
executables: [gateway-proxy]
contents: busybox
user: "65532:65532"
