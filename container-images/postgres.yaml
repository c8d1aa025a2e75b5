# The database. It does not start without a password.
image: postgres
tags:
  newest: ["18.6"]
  lines: ["17.7", "16.11", "15.15", "14.20", "13.23", "12.22", "11.22", "10.23", "9.6.24"]
sizeMB: 155
server: [postgres]
protocol: tcp
ports: [5432]
configuredBy: [/etc/postgresql, PGPORT]
startTime: 2500ms
memory: 16Mi
stop: { after: 300ms }
executables: [postgres, docker-entrypoint.sh]
tools: [psql, pg_isready, pg_dump, createdb, dropdb]
requiredEnv:
  anyOf: [POSTGRES_PASSWORD, POSTGRES_PASSWORD_FILE, POSTGRES_HOST_AUTH_METHOD]
  after: 100ms
  message: |-
    Error: Database is uninitialized and superuser password is not specified.
           You must specify POSTGRES_PASSWORD to a non-empty value for the superuser.
logs:
  - { after: 80ms, line: 'The files belonging to this database system will be owned by user "postgres".' }
  - { after: 2s, line: "PostgreSQL init process complete; ready for start up." }
  - { after: 2300ms, line: "{postgres} [1] LOG:  starting PostgreSQL {version} on x86_64-pc-linux-gnu" }
  - { after: 2400ms, line: '{postgres} [1] LOG:  listening on IPv4 address "0.0.0.0", port 5432' }
  - { after: 2490ms, line: "{postgres} [1] LOG:  database system is ready to accept connections" }
env: { PG_VERSION: "{version}" }
