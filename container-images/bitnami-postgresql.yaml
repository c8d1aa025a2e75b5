# PostgreSQL of Bitnami: its variables have other names than those of the official image.
image: bitnami/postgresql
aliases: [bitnamilegacy/postgresql]
sizeMB: 110
server:
  - sh
  - -c
  - >-
    export POSTGRES_PASSWORD="${POSTGRESQL_PASSWORD:-$POSTGRES_PASSWORD}" POSTGRES_USER="${POSTGRESQL_USERNAME:-${POSTGRES_USER:-postgres}}"
    POSTGRES_DB="${POSTGRESQL_DATABASE:-${POSTGRES_DATABASE:-${POSTGRES_DB:-postgres}}}" PGDATA="${POSTGRESQL_DATA_DIR:-${PGDATA:-/bitnami/postgresql/data}}"
    PGPORT="${POSTGRESQL_PORT_NUMBER:-5432}"; exec postgres
protocol: tcp
ports: [5432]
configuredBy: [POSTGRESQL_PORT_NUMBER]
startTime: 2500ms
memory: 16Mi
stop: { after: 300ms }
executables: [/opt/bitnami/scripts/postgresql/run.sh]
tools: [postgres, psql, pg_isready]
user: "1001:0"
logs:
  - { after: 2490ms, line: "{iso} [1] LOG:  database system is ready to accept connections" }
files: { /bitnami/postgresql/: "" }
data:
  folder: "{POSTGRESQL_DATA_DIR|PGDATA|/bitnami/postgresql/data}"
  versionFile: PG_VERSION
  setOnce:
    [
      POSTGRESQL_PASSWORD,
      POSTGRESQL_USERNAME,
      POSTGRESQL_DATABASE,
      POSTGRES_PASSWORD,
      POSTGRES_POSTGRES_PASSWORD,
      POSTGRES_USER,
      POSTGRES_DATABASE,
      POSTGRES_DB,
    ]
conditions:
  - when:
      {
        unset:
          [
            POSTGRESQL_PASSWORD,
            POSTGRES_PASSWORD,
            POSTGRESQL_PASSWORD_FILE,
            POSTGRES_PASSWORD_FILE,
            POSTGRESQL_MASTER_HOST,
            POSTGRES_MASTER_HOST,
            ALLOW_EMPTY_PASSWORD,
          ],
      }
    after: 200ms
    log: "postgresql ERROR ==> The POSTGRESQL_PASSWORD environment variable is empty or not set. Set the environment variable ALLOW_EMPTY_PASSWORD=yes to allow the container to be started with blank passwords. This is recommended only for development."
    cause: Bitnami's image needs a password, and POSTGRESQL_PASSWORD is empty or not set
    repair: Set POSTGRESQL_PASSWORD, or ALLOW_EMPTY_PASSWORD=yes for a server without a password
  - when:
      {
        env: { POSTGRESQL_USERNAME: "*|!postgres|!" },
        unset:
          [POSTGRESQL_DATABASE, POSTGRESQL_DATABASE_FILE, POSTGRES_DATABASE, POSTGRES_DB, POSTGRESQL_MASTER_HOST, ALLOW_EMPTY_PASSWORD],
      }
    log: "postgresql ERROR ==> In order to use a custom PostgreSQL user you need to set the environment variable POSTGRESQL_DATABASE as well"
    cause: "POSTGRESQL_USERNAME names another user than postgres, and POSTGRESQL_DATABASE is not set"
    repair: "Set POSTGRESQL_DATABASE"
  - when: { cannotWrite: "{data}" }
    log: "mkdir: cannot create directory '{path}': {reason}"
    cause: "PostgreSQL must write to {path}, but {obstacle}"
    repair: "{remedy}"
  - when: { data: older }
    log: |-
      {postgres} [1] FATAL:  database files are incompatible with server
      {postgres} [1] DETAIL:  The data directory was initialized by PostgreSQL version {dataVersion}, which is not compatible with this version {version}.
    cause: "the volume has the data of PostgreSQL {dataVersion}, which version {major} cannot read"
    repair: "Use the tag {dataVersion} again, or move the data with pg_dump"
  - when: { data: newer }
    log: |-
      {postgres} [1] FATAL:  database files are incompatible with server
      {postgres} [1] DETAIL:  The data directory was initialized by PostgreSQL version {dataVersion}, which is not compatible with this version {version}.
    cause: "the volume has the data of PostgreSQL {dataVersion}, which version {major} cannot read"
    repair: "Use the tag {dataVersion} again, or move the data with pg_dump"
