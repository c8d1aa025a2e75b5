# The key-value store, a fork of Redis.
image: valkey/valkey
aliases: [bitnami/valkey, bitnamilegacy/valkey]
sizeMB: 45
server: [redis-server]
protocol: tcp
ports: [6379]
startTime: 150ms
memory: 4Mi
executables: [valkey-server, redis-server, docker-entrypoint.sh]
tools: [redis-cli]
workingDir: /data
files:
  /data/: ""
  /usr/local/bin/valkey-cli: |
    #!/bin/sh
    exec redis-cli "$@"
  /usr/local/bin/valkey-server: |
    #!/bin/sh
    exec redis-server "$@"
logs:
  - { after: 150ms, line: "1:M {redis} * Ready to accept connections tcp" }
