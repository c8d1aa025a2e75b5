# The controller of Envoy Gateway, and its job certgen. Simplified: its own policies have no effect.
image: envoyproxy/gateway
aliases: [envoyproxy/gateway-dev]
sizeMB: 70
component: gateway-controller
ports: [8081]
healthPorts: [19001, 19002]
healthPaths:
  - { port: 8081, paths: [/healthz, /readyz] }
  - { port: 19001, paths: [/metrics] }
startTime: 300ms
memory: 40Mi
stop: { after: 50ms }
contents: none
executables: [envoy-gateway]
user: "65532:65532"
