# The scheduler. It works only in the cluster's own static pod.
image: registry.k8s.io/kube-scheduler
aliases: [k8s.gcr.io/kube-scheduler]
tags:
  newest: [v1.34.11]
  onlyReleases: true
sizeMB: 17
component: kube-scheduler
ports: [10259]
tlsPorts: [10259]
healthPorts: []
healthPaths:
  - { port: 10259, paths: [/healthz, /livez, /readyz] }
startTime: 500ms
memory: 20Mi
stop: { after: 100ms }
contents: none
executables: [kube-scheduler, /usr/local/bin/kube-scheduler]
logs:
  - { after: 10ms, line: '"Starting Kubernetes Scheduler" version="v{version}"' }
  - { after: 500ms, line: "Serving securely on 127.0.0.1:10259" }
