# The read-only Redis of the guestbook example's first releases, whose leader is the Service redis-master.
image: gcr.io/google_samples/gb-redisslave
aliases: [gcr.io/google-samples/gb-redisslave]
sizeMB: 45
server: [redis-server, --replicaof, redis-master, "6379"]
protocol: tcp
ports: [6379]
startTime: 200ms
memory: 4Mi
executables: [redis-server]
tools: [redis-cli]
logs:
  - { after: 190ms, line: "1:S {redis} * Ready to accept connections" }
  - { after: 195ms, line: "1:S {redis} * Connecting to MASTER redis-master:6379" }
