# The read-only Redis of the guestbook example.
image: gcr.io/google-samples/gb-redis-follower
aliases:
  - gcr.io/google_samples/gb-redis-follower
  - us-docker.pkg.dev/google-samples/containers/gke/gb-redis-follower
sizeMB: 45
server: [redis-server, --replicaof, redis-leader, "6379"]
protocol: tcp
ports: [6379]
startTime: 200ms
memory: 4Mi
executables: [redis-server]
tools: [redis-cli]
logs:
  - { after: 190ms, line: "1:S {redis} * Ready to accept connections" }
  - { after: 195ms, line: "1:S {redis} * Connecting to MASTER redis-leader:6379" }
