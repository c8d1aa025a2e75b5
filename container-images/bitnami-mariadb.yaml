# MariaDB of Bitnami: it wants a password, or the permission to have none.
image: bitnami/mariadb
aliases: [bitnamilegacy/mariadb]
sizeMB: 190
# A replica has the password of its source.
server:
  - sh
  - -c
  - >-
    copied=${MYSQL_MASTER_ROOT_PASSWORD:-$MARIADB_MASTER_ROOT_PASSWORD};
    [ -z "$copied" ] || export MYSQL_ROOT_PASSWORD="$copied"; exec mysqld --port="${MARIADB_PORT_NUMBER:-3306}" --datadir /bitnami/mariadb/data
protocol: tcp
ports: [3306]
configuredBy: [MARIADB_PORT_NUMBER]
startTime: 6s
memory: 90Mi
stop: { after: 1s }
executables: [/opt/bitnami/scripts/mariadb/run.sh]
tools: [mysqld, mysql, mysqladmin, mariadb, mariadb-admin]
user: "1001:0"
logs:
  - { after: 5990ms, line: "{iso} 0 [System] [Server] mysqld: ready for connections. port: 3306" }
files: { /bitnami/mariadb/: "" }
data:
  folder: /bitnami/mariadb/data
  setOnce: [MARIADB_ROOT_PASSWORD, MARIADB_USER, MARIADB_PASSWORD, MARIADB_DATABASE]
conditions:
  - when: { unset: [MYSQL_ROOT_PASSWORD, MARIADB_ROOT_PASSWORD, MARIADB_ROOT_PASSWORD_FILE, MARIADB_MASTER_HOST, ALLOW_EMPTY_PASSWORD] }
    after: 200ms
    log: "mariadb ERROR ==> The MARIADB_ROOT_PASSWORD environment variable is empty or not set. Set the environment variable ALLOW_EMPTY_PASSWORD=yes to allow the container to be started with blank passwords. This is recommended only for development."
    cause: Bitnami's image needs a password, and MARIADB_ROOT_PASSWORD is empty or not set
    repair: Set MARIADB_ROOT_PASSWORD, or ALLOW_EMPTY_PASSWORD=yes for a server without a password
  - when: { env: { MARIADB_USER: root } }
    log: "mariadb ERROR ==> root user is already created in the database and you can't use it as username for user creation."
    cause: MARIADB_USER is root, but this variable names an additional user
    repair: Remove MARIADB_USER, or name another user
  - when:
      { set: [MARIADB_USER], unset: [MARIADB_PASSWORD, MARIADB_PASSWORD_FILE, MYSQL_PASSWORD, MARIADB_MASTER_HOST, ALLOW_EMPTY_PASSWORD] }
    log: "mariadb ERROR ==> The MARIADB_PASSWORD environment variable is empty or not set. Set the environment variable ALLOW_EMPTY_PASSWORD=yes to allow the container to be started with blank passwords."
    cause: "MARIADB_USER is set, but MARIADB_PASSWORD is empty or not set"
    repair: "Set MARIADB_PASSWORD"
  - when: { env: { MARIADB_REPLICATION_MODE: slave }, unset: [MARIADB_MASTER_HOST, MARIADB_MASTER_HOST_FILE, MYSQL_MASTER_HOST] }
    log: "mariadb ERROR ==> Slave replication mode chosen without setting the environment variable MARIADB_MASTER_HOST. Use it to indicate where the Master node is running"
    cause: "a replica needs MARIADB_MASTER_HOST"
    repair: "Set MARIADB_MASTER_HOST to the Service of the source"
  - when: { cannotWrite: "{data}" }
    log: "mkdir: cannot create directory '{path}': {reason}"
    cause: "MariaDB must write to {path}, but {obstacle}"
    repair: "{remedy}"
  - when: { data: locked }
    retryFor: 30s
    log: "{iso} 0 [ERROR] InnoDB: Unable to lock ./ibdata1 error: 11"
    cause: "another MariaDB server uses the same volume, and only one can lock the files in {data}"
    repair: Run one replica with the strategy Recreate
    harm: downtime
