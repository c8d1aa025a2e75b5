# Names the pod that has answered. The documentation of minikube uses it.
# Simplified: it does not return the headers of the request.
image: kicbase/echo-server
describedTags: ["1.0"]
aliases: [jmalloc/echo-server]
sizeMB: 5
ports: [8080]
configuredBy: [PORT]
startTime: 30ms
memory: 4Mi
contents: none
page: |
  Request served by {pod}

  HTTP/1.1 GET {path}
logs:
  - { after: 25ms, line: "Echo server listening on port 8080." }
