# PostgreSQL of Bitnami: its variables have other names than those of the official image.
image: bitnami/postgresql
aliases: [bitnamilegacy/postgresql]
sizeMB: 110
server:
  - sh
  - -c
  - >-
    export POSTGRES_PASSWORD="${POSTGRESQL_PASSWORD:-$POSTGRES_PASSWORD}" POSTGRES_USER="${POSTGRESQL_USERNAME:-${POSTGRES_USER:-postgres}}"
    POSTGRES_DB="${POSTGRESQL_DATABASE:-${POSTGRES_DATABASE:-${POSTGRES_DB:-postgres}}}" PGDATA=/bitnami/postgresql/data; exec postgres
protocol: tcp
ports: [5432]
startTime: 2500ms
memory: 16Mi
stop: { after: 300ms }
executables: [/opt/bitnami/scripts/postgresql/run.sh]
tools: [postgres, psql, pg_isready]
user: "1001:0"
requiredEnv:
  anyOf: [POSTGRESQL_PASSWORD, POSTGRES_PASSWORD, POSTGRESQL_PASSWORD_FILE, POSTGRES_PASSWORD_FILE, ALLOW_EMPTY_PASSWORD]
  message: "postgresql ERROR ==> POSTGRESQL_PASSWORD is not set. Set it, or ALLOW_EMPTY_PASSWORD=yes for a server without a password."
logs:
  - { after: 2490ms, line: "{iso} [1] LOG:  database system is ready to accept connections" }
