# Small Unix tools with curl, which tutorials start for a look at the network from inside.
image: radial/busyboxplus
sizeMB: 4.2
command: [sh]
contents: busybox
tools: [curl]
args: command
