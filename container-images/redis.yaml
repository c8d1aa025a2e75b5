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
volumes: [/data]
data: { folder: "{--dir|/data}" }
conditions:
  - when: { option: ["*.conf"], missing: "{1}" }
    log: "1:C {redis} # Fatal error, can't open config file '{path}': No such file or directory"
    cause: "the configuration file {path} is in no volume"
    repair: Correct the path, the mountPath or the key of the ConfigMap
  - when: { fileHas: { "{1}": "\uFEFF*" }, before: "8" }
    log: "Bad directive or wrong number of arguments"
    cause: "{path} has a byte order mark, which the server takes for a part of a directive"
    repair: Save the file as UTF-8 without a byte order mark
  - when: { fileHas: { "{1}": "\uFEFF*" } }
    log: "1:M {redis} # Module Configuration detected without loadmodule directive or no ApplyConfig call: aborting"
    cause: "{path} has a byte order mark, which the server takes for a part of a directive"
    repair: Save the file as UTF-8 without a byte order mark
  - when: { option: ["--appendonly*"], noOption: ["no", "* no", "*.conf"], cannotWrite: "{data}" }
    log: "1:M {redis} # Can't open or create append-only dir appendonlydir: {reason}"
    cause: "with appendonly, the server must write to {path}, but {obstacle}"
    repair: "{remedy}"
  - when:
      {
        noOption: ["--bind*"],
        fileHas: { "{1}": "bind 127.0.0.1|bind 127.0.0.1 ::1|bind 127.0.0.1 -::1|bind localhost" },
        fileLacks: { "{1}": "bind 0.0.0.0*|include *" },
      }
    effect: loopback
    cause: "bind in {path} makes the server listen only on 127.0.0.1"
    repair: Write bind 0.0.0.0
  - when:
      noOption: ["--requirepass*", "--protected-mode*", "--user*", "--aclfile*", "--include*", "--bind*"]
      fileHas: { "{1}": protected-mode yes }
      fileLacks: { "{1}": "requirepass *|user *|aclfile *|include *|bind *|protected-mode no" }
    effect: refuse
    cause: "{path} sets protected-mode yes and no password, so the server denies all clients in other pods"
    repair: Set requirepass, or write protected-mode no
  # From version 8 on, the start script stays root if it lacks the capabilities.
  - when: { entrypoint: used, user: root, dropped: [CHOWN], mounted: /data, data: new, before: "8" }
    after: 10ms
    log: "chown: changing ownership of '.': Operation not permitted"
    cause: "its start script runs as root and gives /data to the user redis, but the capability CHOWN is dropped"
    repair: "Set runAsUser and fsGroup to 999, or add the capabilities CHOWN, SETUID and SETGID"
  - when: { entrypoint: used, user: root, dropped: [SETUID, SETGID], before: "8" }
    after: 10ms
    log: 'error: failed switching to "redis": operation not permitted'
    cause: its start script runs as root and switches to the user redis, but the capabilities SETUID and SETGID are dropped
    repair: Set runAsUser and fsGroup to 999, or add the capabilities CHOWN, SETUID and SETGID
