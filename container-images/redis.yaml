# The key-value store.
image: redis
aliases: [registry.k8s.io/redis, k8s.gcr.io/redis, gcr.io/google_containers/redis]
tags:
  newest: ["8.10.1"]
  lines: ["8.4.0", "8.2.3", "8.0.5", "7.4.7", "7.2.12", "7.0.15", "6.2.21", "6.0.20", "5.0.14", "4.0.14", "3.2.12"]
  words: [32bit, e2e]
sizeMB: 46
server: [redis-server]
protocol: tcp
ports: [6379]
configuredBy: [/usr/local/etc/redis, /etc/redis, /redis-master]
startTime: 150ms
memory: 4Mi
stop:
  after: 150ms
  logs:
    - "1:M {redis} * User requested shutdown..."
    - "1:M {redis} * Saving the final RDB snapshot before exiting."
    - "1:M {redis} * DB saved on disk"
    - "1:M {redis} # Redis is now ready to exit, bye bye..."
executables: [redis-server, redis-sentinel, docker-entrypoint.sh]
tools: [redis-cli, redis-benchmark]
accounts: ["redis:999"]
contents: debian
workingDir: /data
logs:
  - { after: 20ms, line: "1:C {redis} * oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo" }
  - { after: 60ms, line: "1:M {redis} * Running mode=standalone, port=6379." }
  - { after: 140ms, line: "1:M {redis} * Server initialized" }
  - { after: 150ms, line: "1:M {redis} * Ready to accept connections tcp" }
env: { REDIS_VERSION: "{version}" }
