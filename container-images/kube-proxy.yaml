# Writes the packet rules for Services on its node.
image: registry.k8s.io/kube-proxy
aliases: [k8s.gcr.io/kube-proxy]
tags:
  newest: [v1.34.11]
sizeMB: 26
component: kube-proxy
ports: [10249, 10256]
healthPorts: []
healthPaths:
  - { port: 10249, paths: [/healthz, /metrics, /proxyMode] }
  - { port: 10256, paths: [/healthz, /livez] }
startTime: 300ms
memory: 14Mi
contents: debian
executables: [/usr/local/bin/kube-proxy]
tools: [iptables, iptables-save, nft]
routes:
  - path: /proxyMode
    type: text/plain
    script: |
      mode=$(sed -n 's/^mode: *["'\'']\{0,1\}\([a-z]*\).*/\1/p' /var/lib/kube-proxy/config.conf)
      printf %s "${mode:-iptables}"
