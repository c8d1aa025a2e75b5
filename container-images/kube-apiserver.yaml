# The API server. It works only in the cluster's own static pod.
image: registry.k8s.io/kube-apiserver
aliases: [k8s.gcr.io/kube-apiserver]
tags:
  newest: [v1.34.11]
  onlyReleases: true
sizeMB: 28
component: kube-apiserver
ports: [6443]
tlsPorts: [6443]
healthPorts: []
healthPaths:
  - { port: 6443, paths: [/healthz, /livez, /readyz, /version] }
startTime: 1400ms
memory: 200Mi
stop: { after: 100ms }
contents: none
executables: [kube-apiserver, /usr/local/bin/kube-apiserver]
logs:
  - { after: 10ms, line: '"Version info" version="v{version}"' }
  - { after: 1400ms, line: "Serving securely on [::]:6443" }
