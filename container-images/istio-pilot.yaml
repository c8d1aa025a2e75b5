# istiod. Simplified: it is only a controller of the Gateway API. There is no mesh, and Istio's own kinds have no effect.
image: istio/pilot
aliases: [gcr.io/istio-release/pilot, gcr.io/istio-testing/pilot, registry.istio.io/release/pilot, registry.istio.io/testing/pilot]
sizeMB: 80
component: gateway-controller
ports: [8080]
healthPorts: [15014]
healthPaths:
  - { port: 8080, paths: [/ready] }
  - { port: 15014, paths: [/metrics, /version] }
startTime: 300ms
memory: 40Mi
stop: { after: 50ms }
contents: none
executables: [pilot-discovery]
user: "1337:1337"
