# The database. It does not start without a setting for the root password.
image: mysql
tags:
  newest: ["26.7.0"]
  lines: ["9.5.0", "8.4.7", "8.0.44", "5.7.44", "5.6.51"]
  words: [oracle, innovation]
sizeMB: 240
server: [mysqld]
protocol: tcp
ports: [3306, 33060]
configuredBy: [/etc/mysql, /etc/my.cnf]
startTime: 9s
memory: 100Mi
stop: { after: 1500ms }
executables: [mysqld, docker-entrypoint.sh]
tools: [mysql, mysqladmin, mysqldump]
requiredEnv:
  anyOf: [MYSQL_ROOT_PASSWORD, MYSQL_ROOT_PASSWORD_FILE, MYSQL_ALLOW_EMPTY_PASSWORD, MYSQL_RANDOM_ROOT_PASSWORD]
  after: 700ms
  message: |-
    {iso} [ERROR] [Entrypoint]: Database is uninitialized and password option is not specified
        You need to specify one of the following as an environment variable:
        - MYSQL_ROOT_PASSWORD
        - MYSQL_ALLOW_EMPTY_PASSWORD
        - MYSQL_RANDOM_ROOT_PASSWORD
logs:
  - { after: 50ms, line: "{iso} [Note] [Entrypoint]: Entrypoint script for MySQL Server {version} started." }
  - { after: 900ms, line: "{iso} [Note] [Entrypoint]: Initializing database files" }
  - { after: 6s, line: "{iso} [Note] [Entrypoint]: Database files initialized" }
  - {
      after: 8990ms,
      line: "{iso} 0 [System] [MY-010931] [Server] /usr/sbin/mysqld: ready for connections. Version: '{version}'  socket: '/var/run/mysqld/mysqld.sock'  port: 3306  MySQL Community Server - GPL.",
    }
env: { MYSQL_VERSION: "{version}" }
