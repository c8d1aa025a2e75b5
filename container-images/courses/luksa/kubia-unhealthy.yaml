# Fails after five requests, so that a liveness probe restarts it.
image: luksa/kubia-unhealthy
describedTags: [latest]
sizeMB: 250
ports: [8080]
startTime: 300ms
memory: 20Mi
stop: ignored
logs:
  - { after: 290ms, line: "Listening on port 8080" }
requestLog: "Request from {client}"
routes:
  - path: /*
    type: text/plain
    script: |
      [ "$REQUEST_COUNT" -le 5 ] || { echo 'This server needs a restart'; exit 1; }
      echo "Pod $HOSTNAME has answered"
