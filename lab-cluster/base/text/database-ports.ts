// The usual ports of databases and caches, none of which has a page for a browser.

/** SQL Server, Oracle, MySQL, PostgreSQL, Redis, Cassandra, memcached, CockroachDB and MongoDB. */
const PORTS: ReadonlySet<number> = new Set([1433, 1521, 3306, 5432, 6379, 9042, 11_211, 26_257, 27_017]);

export function isDatabasePort(port: number): boolean {
  return PORTS.has(port);
}

/** For a screen that knows a Service only by its ports. */
export function hasOnlyDatabasePorts(ports: readonly { readonly port: number }[] = []): boolean {
  return ports.length > 0 && ports.every(({ port }) => isDatabasePort(port));
}
