# stress-ng as the entry point of an image.
image: alexeiled/stress-ng
aliases: [colinianking/stress-ng, ghcr.io/colinianking/stress-ng, polinux/stress-ng, lorel/docker-stress-ng]
sizeMB: 5
server: [stress-ng]
ports: []
startTime: 10ms
memory: 1Mi
executables: [stress-ng]
tools: [stress-ng]
contents: busybox
