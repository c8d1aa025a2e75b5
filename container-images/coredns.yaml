# The DNS server of most clusters.
image: registry.k8s.io/coredns/coredns
aliases: [coredns/coredns, k8s.gcr.io/coredns/coredns]
tags:
  newest: [v1.14.0, "1.14.0"]
sizeMB: 21
component: coredns
ports: [53, 8080, 8181, 9153]
configuredBy: [/etc/coredns]
healthPorts: []
healthPaths:
  - { port: 8080, paths: [/health] }
  - { port: 8181, paths: [/ready] }
  - { port: 9153, paths: [/metrics] }
startTime: 10ms
memory: 12Mi
stop: { after: 5s }
contents: none
executables: [/coredns]
logs:
  - { after: 0ms, line: ".:53" }
  - { after: 10ms, line: "CoreDNS-{version}" }
user: "65532:65532"
