# nginx as the tutorials about StatefulSets and Deployments use it.
image: registry.k8s.io/nginx-slim
aliases: [k8s.gcr.io/nginx-slim, gcr.io/google_containers/nginx-slim]
tags:
  newest: ["0.27"]
sizeMB: 70
server: [nginx]
ports: [80]
configuredBy: [/etc/nginx]
startTime: 60ms
memory: 4Mi
stop: { after: 80ms }
executables: [nginx]
tools: [curl]
contents: debian
