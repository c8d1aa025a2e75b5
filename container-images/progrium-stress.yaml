# stress as the entry point of an image.
image: progrium/stress
aliases: [jfusterm/stress]
sizeMB: 100
server: [stress]
ports: []
startTime: 10ms
memory: 1Mi
executables: [stress]
tools: [stress]
contents: debian
