# Collects what nodes and pods use, for `kubectl top` and autoscalers.
image: registry.k8s.io/metrics-server/metrics-server
aliases: [k8s.gcr.io/metrics-server/metrics-server]
tags:
  newest: [v0.8.1]
sizeMB: 22
component: metrics-server
ports: [10250]
tlsPorts: [10250]
healthPorts: [443]
healthPaths:
  - { port: 10250, paths: [/healthz, /livez, /readyz] }
startTime: 400ms
memory: 18Mi
contents: none
executables: [/metrics-server]
logs:
  - { after: 390ms, line: "Serving securely on [::]:10250" }
user: "65534:65534"
