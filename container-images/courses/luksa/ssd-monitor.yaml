# The program of a DaemonSet, which only logs.
image: luksa/ssd-monitor
describedTags: [latest]
sizeMB: 1
ports: []
contents: busybox
stop: ignored
logs:
  - { after: 10ms, every: 5s, line: The SSD is healthy }
