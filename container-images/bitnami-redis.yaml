# Redis of Bitnami: it wants a password, or the permission to have none.
image: bitnami/redis
aliases: [bitnamilegacy/redis]
sizeMB: 60
server: [sh, -c, 'exec redis-server --port "${REDIS_PORT_NUMBER:-6379}" --dir /bitnami/redis/data --requirepass "$REDIS_PASSWORD"']
protocol: tcp
ports: [6379]
configuredBy: [REDIS_PORT_NUMBER]
startTime: 300ms
memory: 5Mi
executables: [/opt/bitnami/scripts/redis/run.sh]
tools: [redis-server, redis-cli]
user: "1001:0"
logs:
  - { after: 290ms, line: "1:M {redis} * Ready to accept connections tcp" }
files: { /bitnami/redis/data/: "" }
data: { folder: /bitnami/redis/data }
conditions:
  - when: { unset: [REDIS_PASSWORD, REDIS_PASSWORD_FILE, ALLOW_EMPTY_PASSWORD] }
    after: 200ms
    log: "redis ERROR ==> The REDIS_PASSWORD environment variable is empty or not set. Set the environment variable ALLOW_EMPTY_PASSWORD=yes to allow the container to be started with blank passwords. This is recommended only for development."
    cause: Bitnami's image needs a password, and REDIS_PASSWORD is empty or not set
    repair: Set REDIS_PASSWORD, or ALLOW_EMPTY_PASSWORD=yes for a server without a password
  - when: { unset: [REDIS_AOF_ENABLED], cannotWrite: "{data}" }
    log: "1:M {redis} # Can't open or create append-only dir appendonlydir: {reason}"
    cause: "Redis must write to {path}, but {obstacle}"
    repair: "{remedy}"
