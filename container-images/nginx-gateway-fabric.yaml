# The controller of NGINX Gateway Fabric 2, and its job generate-certs. Simplified: its own policies have no effect.
image: ghcr.io/nginx/nginx-gateway-fabric
sizeMB: 30
component: gateway-controller
ports: [8081]
healthPorts: [9113]
healthPaths:
  - { port: 8081, paths: [/readyz] }
  - { port: 9113, paths: [/metrics] }
startTime: 300ms
memory: 40Mi
stop: { after: 50ms }
contents: none
executables: [gateway]
user: "101:1001"
