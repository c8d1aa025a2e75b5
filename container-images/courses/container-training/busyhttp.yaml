# Uses a second of CPU time for each request, for autoscalers.
image: jpetazzo/busyhttp
describedTags: [latest]
sizeMB: 25
ports: [80]
memory: 15Mi
requestTime: 1s
page: |
  Pod {pod} has computed for a second.
