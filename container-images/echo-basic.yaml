# The backend of the Gateway API's examples. It responds with the request, as JSON.
image: registry.k8s.io/gateway-api/echo-basic
aliases:
  - registry.k8s.io/gateway-api/conformance/echo-basic
  - gcr.io/k8s-staging-gateway-api/echo-basic
  - gcr.io/k8s-staging-ingressconformance/echoserver
sizeMB: 8
server: [echo-basic]
ports: [3000]
configuredBy: [HTTP_PORT]
startTime: 20ms
memory: 5Mi
contents: none
executables: [/echo-basic]
user: "65532:65532"
logs:
  - { after: 15ms, line: "Starting server, listening on port 3000 (http)" }
