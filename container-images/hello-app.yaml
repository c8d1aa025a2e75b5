# The web application of the GKE tutorials.
image: gcr.io/google-samples/hello-app
aliases: [us-docker.pkg.dev/google-samples/containers/gke/hello-app]
tags:
  newest: ["2.0"]
sizeMB: 12
ports: [8080]
configuredBy: [PORT]
startTime: 30ms
memory: 3Mi
contents: none
executables: [./hello-app, /hello-app]
page: |
  Hello, world!
  Version: {version}.0
  Hostname: {pod}
logs:
  - { after: 25ms, line: "{slashed} Server listening on port 8080" }
requestLog: "{slashed} Serving request: {path}"
user: "65532:65532"
