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
optionFiles: [/etc/my.cnf, /etc/mysql/my.cnf, /etc/mysql/conf.d/*.cnf]
startTime: 9s
memory: 100Mi
stop: { after: 1500ms }
executables: [mysqld, docker-entrypoint.sh]
tools: [mysql, mysqladmin, mysqldump]
logs:
  - { after: 50ms, line: "{iso} [Note] [Entrypoint]: Entrypoint script for MySQL Server {version} started." }
  - { after: 900ms, setUp: true, line: "{iso} [Note] [Entrypoint]: Initializing database files" }
  - { after: 6s, setUp: true, line: "{iso} [Note] [Entrypoint]: Database files initialized" }
  - {
      after: 8990ms,
      line: "{iso} 0 [System] [MY-010931] [Server] /usr/sbin/mysqld: ready for connections. Version: '{version}'  socket: '/var/run/mysqld/mysqld.sock'  port: 3306  MySQL Community Server - GPL.",
    }
env: { MYSQL_VERSION: "{version}" }
accounts: ["mysql:999"]
volumes: [/var/lib/mysql]
files: { /run/mysqld/: "" }
data:
  folder: "{--datadir|/var/lib/mysql}"
  owner: 999
  versionParts: 2
  setOnce: [MYSQL_ROOT_PASSWORD, MYSQL_USER, MYSQL_PASSWORD, MYSQL_DATABASE]
conditions:
  - when: { from: "8.4", option: ["--default-authentication-plugin*"] }
    after: 900ms
    log: |-
      {iso} 0 [ERROR] [MY-000067] [Server] unknown variable '{word}'.
      {iso} 0 [ERROR] [MY-010119] [Server] Aborting
    cause: "MySQL 8.4 has removed the option {option}, and this is version {version}"
    repair: Remove the option. Version 8.4 has --mysql-native-password=ON for old clients
  - when:
      {
        from: "8.3",
        option:
          [
            "--skip-host-cache*",
            "--master-info-repository*",
            "--relay-log-info-repository*",
            "--expire-logs-days*",
            "--skip-character-set-client-handshake*",
            "--character-set-client-handshake*",
          ],
      }
    after: 900ms
    log: |-
      {iso} 0 [ERROR] [MY-000067] [Server] unknown variable '{word}'.
      {iso} 0 [ERROR] [MY-010119] [Server] Aborting
    cause: "MySQL 8.3 has removed the option {option}, and this is version {version}"
    repair: Remove the option, or use the tag 8.0
  - when: { from: "8.4", option: ["--binlog-transaction-dependency-tracking*", --skip-ssl, --ssl, "--ssl=*"] }
    after: 900ms
    log: |-
      {iso} 0 [ERROR] [MY-000067] [Server] unknown variable '{word}'.
      {iso} 0 [ERROR] [MY-010119] [Server] Aborting
    cause: "MySQL 8.4 has removed the option {option}, and this is version {version}"
    repair: Remove the option, or use the tag 8.0
  - when: { from: "9", option: ["--mysql-native-password*"] }
    after: 900ms
    log: |-
      {iso} 0 [ERROR] [MY-000067] [Server] unknown variable '{word}'.
      {iso} 0 [ERROR] [MY-010119] [Server] Aborting
    cause: "MySQL 9 has removed the option {option}, and this is version {version}"
    repair: Remove the option, or use the tag 8.4
  - when: { from: "8", option: ["--ignore-db-dir*", "--query-cache-*", "--innodb-large-prefix*", "--innodb-file-format*"] }
    after: 900ms
    log: |-
      {iso} 0 [ERROR] [MY-000067] [Server] unknown variable '{word}'.
      {iso} 0 [ERROR] [MY-010119] [Server] Aborting
    cause: "MySQL 8 has removed the option {option}, and this is version {version}"
    repair: Remove the option
  - when: { entrypoint: used, set: [MYSQL_ROOT_PASSWORD], env: { MYSQL_ROOT_PASSWORD_FILE: "/*" } }
    log: "{iso} [ERROR] [Entrypoint]: Both MYSQL_ROOT_PASSWORD and MYSQL_ROOT_PASSWORD_FILE are set (but are exclusive)"
    cause: MYSQL_ROOT_PASSWORD and MYSQL_ROOT_PASSWORD_FILE are both set, and the image accepts only one
    repair: Remove one of the two variables
  - when: { entrypoint: used, missing: "{MYSQL_ROOT_PASSWORD_FILE}" }
    log: "/usr/local/bin/docker-entrypoint.sh: {path}: No such file or directory"
    cause: "MYSQL_ROOT_PASSWORD_FILE names {path}, and no volume has that file"
    repair: Mount the Secret there, with a key of that name
  - when: { entrypoint: used, user: root, dropped: [SETUID, SETGID] }
    log: 'error: failed switching to "mysql": operation not permitted'
    cause: its start script runs as root and switches to the user mysql, but the capabilities SETUID and SETGID are dropped
    repair: Set runAsUser and fsGroup to 999, or add the capabilities CHOWN, SETUID and SETGID
  - when: { entrypoint: replaced, noOption: ["--initialize*"], data: new }
    after: 900ms
    log: |-
      {iso} 1 [ERROR] [MY-011011] [Server] Failed to find valid data directory.
      {iso} 0 [ERROR] [MY-010119] [Server] Aborting
    cause: command replaces the start script of the image, so nothing sets up the database
    repair: Remove command, and write the options in args
  - when:
      {
        entrypoint: used,
        unset: [MYSQL_ROOT_PASSWORD, MYSQL_ROOT_PASSWORD_FILE, MYSQL_ALLOW_EMPTY_PASSWORD, MYSQL_RANDOM_ROOT_PASSWORD],
        data: new,
      }
    after: 700ms
    log: |-
      {iso} [ERROR] [Entrypoint]: Database is uninitialized and password option is not specified
          You need to specify one of the following as an environment variable:
          - MYSQL_ROOT_PASSWORD
          - MYSQL_ALLOW_EMPTY_PASSWORD
          - MYSQL_RANDOM_ROOT_PASSWORD
    cause: MySQL needs a root password to set up a new database, and MYSQL_ROOT_PASSWORD is empty or not set
    repair: Set MYSQL_ROOT_PASSWORD, for example from a Secret
  - when: { entrypoint: used, except: [{ before: "5.7.34" }, { from: "8", before: "8.0.24" }], env: { MYSQL_USER: root }, data: new }
    after: 700ms
    log: '{iso} [ERROR] [Entrypoint]: MYSQL_USER="root", MYSQL_USER and MYSQL_PASSWORD are for configuring a regular user and cannot be used for the root user'
    cause: MYSQL_USER is root, but this variable names an additional user
    repair: Remove MYSQL_USER and MYSQL_PASSWORD, or name another user
  - when: { cannotWrite: "{data}" }
    log: "mysqld: Can't create/write to file '{path}/is_writable' (OS errno {code} - {reason})"
    cause: "MySQL must write to {path}, but {obstacle}"
    repair: "{remedy}"
  - when: { from: "5.7", before: "8", noOption: ["--ignore-db-dir*"], notMounted: [/etc/m*], data: new, dataHas: [lost+found] }
    after: 1s
    log: |-
      {iso} 0 [ERROR] --initialize specified but the data directory has files in it. Aborting.
      {iso} 0 [ERROR] Aborting
    cause: "MySQL sets up a database only in an empty folder, and {data} contains {file}"
    repair: Give the volume mount a subPath, or add --ignore-db-dir=lost+found to args
    harm: hides-data
  - when: { from: "5.7", data: new, dataHas: ["*", "!.*", "!lost+found"] }
    after: 1s
    log: |-
      {iso} 0 [ERROR] --initialize specified but the data directory has files in it. Aborting.
      {iso} 0 [ERROR] Aborting
    cause: "MySQL sets up a database only in an empty folder, and {data} contains {file}"
    repair: Give the volume mount a subPath
    harm: hides-data
  - when: { data: locked }
    retryFor: 100s
    log: |-
      {iso} 1 [ERROR] [MY-012574] [InnoDB] Unable to lock ./ibdata1 error: 11
      {iso} 0 [ERROR] [MY-010119] [Server] Aborting
    cause: "another MySQL server uses the same volume, and only one can lock the files in {data}"
    repair: Run one replica with the strategy Recreate
    harm: downtime
  - when: { data: newer }
    after: 1s
    log: |-
      {iso} 1 [ERROR] [MY-014061] [InnoDB] Invalid MySQL server downgrade: Cannot downgrade from {dataVersion} to {major}.
      {iso} 0 [ERROR] [MY-010119] [Server] Aborting
    cause: "the volume has the data of MySQL {dataVersion}, which the older version {major} cannot read"
    repair: "Use the tag {dataVersion} again, or move the data with mysqldump"
  - when: { from: "8.1", dataBefore: "8" }
    after: 1s
    log: |-
      {iso} 1 [ERROR] [MY-014060] [Server] Invalid MySQL server upgrade: Cannot upgrade from {dataVersion} to {major}.
      {iso} 0 [ERROR] [MY-010119] [Server] Aborting
    cause: "the volume has the data of MySQL {dataVersion}, and an upgrade to {major} must not skip a release line"
    repair: "Upgrade in steps: 5.7, 8.0, 8.4, 9"
  - when: { from: "9", dataBefore: "8.4" }
    after: 1s
    log: |-
      {iso} 1 [ERROR] [MY-014060] [Server] Invalid MySQL server upgrade: Cannot upgrade from {dataVersion} to {major}.
      {iso} 0 [ERROR] [MY-010119] [Server] Aborting
    cause: "the volume has the data of MySQL {dataVersion}, and an upgrade to {major} must not skip a release line"
    repair: "Upgrade in steps: 5.7, 8.0, 8.4, 9"
  - when: { noOption: ["--socket*"], notMounted: [/etc/m*], cannotWrite: "/run/mysqld" }
    log: "{iso} 0 [ERROR] [MY-010273] [Server] Could not create unix socket lock file /var/run/mysqld/mysqld.sock.lock."
    cause: "MySQL must write to {path}, but {obstacle}"
    repair: "{remedy}"
  - when: { from: "8", memoryBelow: 300Mi, noOption: ["*performance-schema*"], notMounted: [/etc/m*] }
    after: 5s
    code: 137
    cause: "with its default settings, MySQL {major} needs about 400Mi, which is more than the memory limit"
    repair: Raise resources.limits.memory to 512Mi or more
  - when: { option: [--bind-address=127.0.0.1, --bind-address=localhost] }
    effect: loopback
    cause: the option --bind-address makes MySQL listen only on 127.0.0.1
    repair: Remove the option, or set it to 0.0.0.0
