// The usual data folders of well-known databases, also of those whose data the simulation doesn't store.

/** The end of the image's name, its data folder, and whether a server locks that folder. */
export const DATABASES: readonly (readonly [RegExp, string, 'locks' | 'shares'])[] = [
  [/(?:^|\/)elasticsearch$/, '/usr/share/elasticsearch/data', 'locks'],
  [/\/opensearch$/, '/usr/share/opensearch/data', 'locks'],
  [/\/prometheus$/, '/prometheus', 'locks'],
  [/^cassandra$/, '/var/lib/cassandra', 'shares'],
  [/mssql\/server$/, '/var/opt/mssql', 'locks'],
  [/^neo4j$/, '/data', 'locks'],
  [/^couchdb$/, '/opt/couchdb/data', 'shares'],
  [/\/clickhouse-server$/, '/var/lib/clickhouse', 'locks'],
  [/\/nexus3$/, '/nexus-data', 'locks'],
  [/^(?:postgres|postgis\/postgis|pgvector\/pgvector|timescale\/timescaledb)$/, '/var/lib/postgresql/data', 'locks'],
  [/^(?:mysql|mariadb|percona|mysql\/mysql-server)$/, '/var/lib/mysql', 'locks'],
  [/^mongo$/, '/data/db', 'locks'],
];

/** Undefined if the image with this name is no database. */
export function usualDataFolder(name: string): string | undefined {
  return DATABASES.find(([pattern]) => pattern.test(name))?.[1];
}
