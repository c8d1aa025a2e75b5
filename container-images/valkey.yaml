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
data: { folder: "{--dir|/data}" }
conditions:
  - when: { option: ["*.conf"], missing: "{1}" }
    log: "1:C {redis} # Fatal error, can't open config file '{path}': No such file or directory"
    cause: "the configuration file {path} is in no volume"
    repair: Correct the path, the mountPath or the key of the ConfigMap
  - when: { fileHas: { "{1}": "\uFEFF*" } }
    log: "Bad directive or wrong number of arguments"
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
