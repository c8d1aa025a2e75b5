# MySQL of Bitnami: it wants a password, or the permission to have none.
image: bitnami/mysql
aliases: [bitnamilegacy/mysql]
sizeMB: 190
# A replica has the password of its source.
server:
  - sh
  - -c
  - >-
    copied=${MYSQL_MASTER_ROOT_PASSWORD:-$MARIADB_MASTER_ROOT_PASSWORD};
    [ -z "$copied" ] || export MYSQL_ROOT_PASSWORD="$copied"; exec mysqld --port="${MYSQL_PORT_NUMBER:-3306}" --datadir /bitnami/mysql/data
protocol: tcp
ports: [3306]
configuredBy: [MYSQL_PORT_NUMBER]
startTime: 6s
memory: 90Mi
stop: { after: 1s }
executables: [/opt/bitnami/scripts/mysql/run.sh]
tools: [mysqld, mysql, mysqladmin, mariadb, mariadb-admin]
user: "1001:0"
logs:
  - { after: 5990ms, line: "{iso} 0 [System] [Server] mysqld: ready for connections. port: 3306" }
files: { /bitnami/mysql/: "" }
data:
  folder: /bitnami/mysql/data
  setOnce: [MYSQL_ROOT_PASSWORD, MYSQL_USER, MYSQL_PASSWORD, MYSQL_DATABASE]
conditions:
  - when: { unset: [MYSQL_ROOT_PASSWORD, MARIADB_ROOT_PASSWORD, MYSQL_ROOT_PASSWORD_FILE, MYSQL_MASTER_HOST, ALLOW_EMPTY_PASSWORD] }
    after: 200ms
    log: "mysql ERROR ==> The MYSQL_ROOT_PASSWORD environment variable is empty or not set. Set the environment variable ALLOW_EMPTY_PASSWORD=yes to allow the container to be started with blank passwords. This is recommended only for development."
    cause: Bitnami's image needs a password, and MYSQL_ROOT_PASSWORD is empty or not set
    repair: Set MYSQL_ROOT_PASSWORD, or ALLOW_EMPTY_PASSWORD=yes for a server without a password
  - when: { env: { MYSQL_USER: root } }
    log: "mysql ERROR ==> root user is already created in the database and you can't use it as username for user creation."
    cause: MYSQL_USER is root, but this variable names an additional user
    repair: Remove MYSQL_USER, or name another user
  - when: { set: [MYSQL_USER], unset: [MYSQL_PASSWORD, MYSQL_PASSWORD_FILE, MARIADB_PASSWORD, MYSQL_MASTER_HOST, ALLOW_EMPTY_PASSWORD] }
    log: "mysql ERROR ==> The MYSQL_PASSWORD environment variable is empty or not set. Set the environment variable ALLOW_EMPTY_PASSWORD=yes to allow the container to be started with blank passwords."
    cause: "MYSQL_USER is set, but MYSQL_PASSWORD is empty or not set"
    repair: "Set MYSQL_PASSWORD"
  - when: { env: { MYSQL_REPLICATION_MODE: slave }, unset: [MYSQL_MASTER_HOST, MYSQL_MASTER_HOST_FILE, MARIADB_MASTER_HOST] }
    log: "mysql ERROR ==> Slave replication mode chosen without setting the environment variable MYSQL_MASTER_HOST. Use it to indicate where the Master node is running"
    cause: "a replica needs MYSQL_MASTER_HOST"
    repair: "Set MYSQL_MASTER_HOST to the Service of the source"
  - when: { cannotWrite: "{data}" }
    log: "mkdir: cannot create directory '{path}': {reason}"
    cause: "MySQL must write to {path}, but {obstacle}"
    repair: "{remedy}"
  - when: { data: locked }
    retryFor: 30s
    log: "{iso} 0 [ERROR] InnoDB: Unable to lock ./ibdata1 error: 11"
    cause: "another MySQL server uses the same volume, and only one can lock the files in {data}"
    repair: Run one replica with the strategy Recreate
    harm: downtime
