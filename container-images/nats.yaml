# The messaging server.
image: nats
tags:
  newest: ["2.14.5"]
  words: [linux, scratch]
sizeMB: 8
ports: [4222, 6222, 8222]
configuredBy: [/etc/nats]
startTime: 50ms
memory: 8Mi
contents: busybox
executables: [nats-server, /nats-server]
logs:
  - { after: 45ms, line: "[1] {slashed} [INF] Server is ready" }
