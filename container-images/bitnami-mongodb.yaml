# MongoDB of Bitnami: its variables have other names than those of the official image.
image: bitnami/mongodb
aliases: [bitnamilegacy/mongodb]
sizeMB: 270
server: [sh, /opt/bitnami/scripts/mongodb/run.sh]
protocol: tcp
ports: [27017]
configuredBy: [MONGODB_PORT_NUMBER]
startTime: 1500ms
memory: 60Mi
executables: [/opt/bitnami/scripts/mongodb/run.sh, /opt/bitnami/scripts/mongodb/entrypoint.sh]
tools: [mongod, mongosh]
user: "1001:0"
env: { MONGODB_PORT_NUMBER: "27017" }
files:
  /bitnami/mongodb/: ""
  /opt/bitnami/scripts/mongodb/entrypoint.sh: |
    #!/bin/sh
    exec "$@"
  /opt/bitnami/scripts/mongodb/run.sh: |
    #!/bin/sh
    # Simplified: the members of a replica set do not share their documents.
    [ ! -f "$MONGODB_ROOT_PASSWORD_FILE" ] || MONGODB_ROOT_PASSWORD=$(cat "$MONGODB_ROOT_PASSWORD_FILE")
    [ -z "$MONGODB_ROOT_PASSWORD" ] ||
      export MONGO_INITDB_ROOT_USERNAME="${MONGODB_ROOT_USER:-root}" MONGO_INITDB_ROOT_PASSWORD="$MONGODB_ROOT_PASSWORD"
    exec mongod --bind_ip_all --port "$MONGODB_PORT_NUMBER" --dbpath /bitnami/mongodb
logs:
  - { after: 1490ms, line: '{"t":{"$date":"{iso}"},"s":"I","c":"NETWORK","msg":"Waiting for connections","attr":{"port":27017}}' }
data: { folder: /bitnami/mongodb, setOnce: [MONGODB_ROOT_USER, MONGODB_ROOT_PASSWORD] }
versions:
  - { from: "6", lacks: { mongo: mongosh } }
conditions:
  - when:
      {
        set: [MONGODB_USERNAME, MONGODB_EXTRA_USERNAMES],
        unset: [MONGODB_ROOT_PASSWORD, MONGODB_ROOT_PASSWORD_FILE, ALLOW_EMPTY_PASSWORD, MONGODB_REPLICA_SET_MODE],
        from: "5",
      }
    log: "mongodb ERROR ==> The MONGODB_ROOT_PASSWORD environment variable is empty or not set. Set the environment variable ALLOW_EMPTY_PASSWORD=yes to allow the container to be started with a blank root password."
    cause: "{variable} is set, but MONGODB_ROOT_PASSWORD is empty or not set"
    repair: "Set MONGODB_ROOT_PASSWORD"
  - when:
      {
        env: { MONGODB_REPLICA_SET_MODE: primary },
        set: [MONGODB_ROOT_PASSWORD],
        unset: [MONGODB_REPLICA_SET_KEY, MONGODB_REPLICA_SET_KEY_FILE],
      }
    log: "mongodb ERROR ==> In order to configure MongoDB replica set authentication you need to provide the MONGODB_REPLICA_SET_KEY on every node, specify MONGODB_ROOT_PASSWORD in the primary node and MONGODB_INITIAL_PRIMARY_ROOT_PASSWORD in the rest of nodes"
    cause: "a replica set with a root password needs MONGODB_REPLICA_SET_KEY"
    repair: "Set MONGODB_REPLICA_SET_KEY to the same value in all members"
  - when: { cannotWrite: "{data}/data" }
    log: "mkdir: cannot create directory '{path}': {reason}"
    cause: "MongoDB must write to {path}, but {obstacle}"
    repair: "{remedy}"
  - when: { data: locked }
    code: 100
    log: '{"t":{"$date":"{iso}"},"s":"E","c":"CONTROL","id":20557,"ctx":"initandlisten","msg":"DBException in initAndListen, terminating","attr":{"error":"DBPathInUse: Unable to lock the lock file: {data}/data/db/mongod.lock (Resource temporarily unavailable)."}}'
    cause: "another MongoDB server uses the same volume, and only one can lock the files in {data}"
    repair: Run one replica with the strategy Recreate
    harm: downtime
