# The load generator hey as the entry point of an image.
image: williamyeh/hey
sizeMB: 4
server: [hey]
ports: []
startTime: 10ms
memory: 4Mi
executables: [hey, /hey]
tools: [hey]
contents: none
