# MySQL and MariaDB of Bitnami: they want a password, or the permission to have none.
image: bitnami/mysql
aliases: [bitnamilegacy/mysql, bitnami/mariadb, bitnamilegacy/mariadb]
sizeMB: 190
# A replica has the password of its source.
server:
  - sh
  - -c
  - >-
    copied=${MYSQL_MASTER_ROOT_PASSWORD:-$MARIADB_MASTER_ROOT_PASSWORD};
    [ -z "$copied" ] || export MYSQL_ROOT_PASSWORD="$copied"; exec mysqld
protocol: tcp
ports: [3306]
startTime: 6s
memory: 90Mi
stop: { after: 1s }
executables: [/opt/bitnami/scripts/mysql/run.sh, /opt/bitnami/scripts/mariadb/run.sh]
tools: [mysqld, mysql, mysqladmin, mariadb, mariadb-admin]
user: "1001:0"
requiredEnv:
  anyOf:
    - MYSQL_ROOT_PASSWORD
    - MARIADB_ROOT_PASSWORD
    - MYSQL_ROOT_PASSWORD_FILE
    - MARIADB_ROOT_PASSWORD_FILE
    - MYSQL_MASTER_HOST
    - MARIADB_MASTER_HOST
    - ALLOW_EMPTY_PASSWORD
  message: "mysql ERROR ==> MYSQL_ROOT_PASSWORD is not set. Set it, or ALLOW_EMPTY_PASSWORD=yes for a server without a password."
logs:
  - { after: 5990ms, line: "{iso} 0 [System] [Server] mysqld: ready for connections. port: 3306" }
