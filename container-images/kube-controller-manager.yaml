# The controllers of Kubernetes. It works only in the cluster's own static pod.
image: registry.k8s.io/kube-controller-manager
aliases: [k8s.gcr.io/kube-controller-manager]
tags:
  newest: [v1.34.11]
  onlyReleases: true
sizeMB: 23
component: kube-controller-manager
ports: [10257]
tlsPorts: [10257]
healthPorts: []
healthPaths:
  - { port: 10257, paths: [/healthz] }
startTime: 600ms
memory: 50Mi
stop: { after: 100ms }
contents: none
executables: [kube-controller-manager, /usr/local/bin/kube-controller-manager]
logs:
  - { after: 10ms, line: '"Starting" version="v{version}"' }
  - { after: 600ms, line: "Serving securely on 127.0.0.1:10257" }
