# Has one port for its users and one for its metrics. Exercises about network policies use it.
image: ahmet/app-on-two-ports
describedTags: [latest]
sizeMB: 10
ports: [8000, 5000]
startTime: 50ms
memory: 5Mi
page: |
  Hello from HTTP server.
routes:
  - path: /metrics
    type: text/plain
    script: |
      printf 'http.requests=1\ngo.goroutines=5\ngo.cpus=1\n'
