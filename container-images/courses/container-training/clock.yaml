# Logs the time every second.
image: jpetazzo/clock
describedTags: [latest]
sizeMB: 1
ports: []
contents: busybox
stop: ignored
logs:
  - { after: 10ms, every: 1s, line: "{date}" }
