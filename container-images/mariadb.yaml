# The database, a fork of MySQL.
image: mariadb
tags:
  newest: ["13.0.1"]
sizeMB: 120
server: [mysqld]
protocol: tcp
ports: [3306]
configuredBy: [/etc/mysql]
startTime: 5s
memory: 60Mi
stop: { after: 1s }
executables: [mariadbd, mysqld, docker-entrypoint.sh]
tools: [mariadb, mariadb-admin, mariadb-dump, mysql, mysqladmin, mysqldump]
requiredEnv:
  anyOf:
    - MARIADB_ROOT_PASSWORD
    - MARIADB_ROOT_PASSWORD_FILE
    - MARIADB_ROOT_PASSWORD_HASH
    - MARIADB_ALLOW_EMPTY_ROOT_PASSWORD
    - MARIADB_RANDOM_ROOT_PASSWORD
    - MYSQL_ROOT_PASSWORD
    - MYSQL_ROOT_PASSWORD_FILE
    - MYSQL_ALLOW_EMPTY_PASSWORD
    - MYSQL_RANDOM_ROOT_PASSWORD
  after: 600ms
  message: >-
    {iso} [ERROR] [Entrypoint]: Database is uninitialized and password option is not specified: set MARIADB_ROOT_PASSWORD,
    MARIADB_ROOT_PASSWORD_HASH, MARIADB_ALLOW_EMPTY_ROOT_PASSWORD or MARIADB_RANDOM_ROOT_PASSWORD
logs:
  - { after: 50ms, line: "{iso} [Note] [Entrypoint]: Entrypoint script for MariaDB Server started." }
  - { after: 800ms, line: "{iso} [Note] [Entrypoint]: Initializing database files" }
  - { after: 4950ms, line: "{iso} 0 [Note] mariadbd: ready for connections." }
env: { MARIADB_VERSION: "{version}" }
