# Redis of Bitnami: it wants a password, or the permission to have none.
image: bitnami/redis
aliases: [bitnamilegacy/redis]
sizeMB: 60
server: [sh, -c, 'exec redis-server --dir /bitnami/redis/data --requirepass "$REDIS_PASSWORD"']
protocol: tcp
ports: [6379]
startTime: 300ms
memory: 5Mi
executables: [/opt/bitnami/scripts/redis/run.sh]
tools: [redis-server, redis-cli]
user: "1001:0"
requiredEnv:
  anyOf: [REDIS_PASSWORD, REDIS_PASSWORD_FILE, ALLOW_EMPTY_PASSWORD]
  message: "redis ERROR ==> REDIS_PASSWORD is not set. Set it, or ALLOW_EMPTY_PASSWORD=yes for a server without a password."
logs:
  - { after: 290ms, line: "1:M {redis} * Ready to accept connections tcp" }
