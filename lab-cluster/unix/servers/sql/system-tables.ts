// The tables in which the servers describe themselves, and what SHOW, DESCRIBE and psql's \d print of them.
import type { Bytes } from '../../program.ts';
import type { RowSet } from './evaluate.ts';
import type { Column, Table, TableStore } from './tables.ts';
import { TEXT, type Value } from './values.ts';

export function textRows(columns: readonly Bytes[], rows: readonly (readonly Value[])[]): RowSet {
  return { fields: columns.map((name) => ({ table: '', name, type: TEXT })), rows };
}

/** Undefined: there is no such table here. Simplified: only the columns that tutorials read. */
export function systemTable(
  store: TableStore,
  name: Bytes,
  { database, owner }: { readonly database: Bytes; readonly owner: Bytes },
): RowSet | undefined {
  const tables = store.names.flatMap((each) => [...store.database(each).keys()].map((table) => [each, table] as const));
  switch (name) {
    case 'pg_database':
      return textRows(
        ['datname'],
        [...store.names, 'template0', 'template1'].map((each) => [each]),
      );
    case 'pg_tables':
      return textRows(
        ['schemaname', 'tablename', 'tableowner'],
        [...store.database(database).keys()].map((table) => ['public', table, owner]),
      );
    case 'pg_user':
    case 'pg_roles':
      return textRows(
        [name === 'pg_user' ? 'usename' : 'rolname'],
        [owner, ...store.users.keys()].map((user) => [user]),
      );
    case 'pg_stat_activity':
      return textRows(['datname', 'usename', 'state'], [[database, owner, 'active']]);
    case 'information_schema.schemata':
      return textRows(
        ['schema_name'],
        store.names.map((each) => [each]),
      );
    case 'information_schema.tables':
      return textRows(
        ['table_schema', 'table_name', 'table_type'],
        tables.map(([schema, table]) => [
          database === schema && owner !== 'root' ? 'public' : schema,
          table,
          'BASE TABLE',
        ]),
      );
    case 'mysql.user':
      return textRows(['user', 'host'], [['root', '%'], ...[...store.users.keys()].map((user) => [user, '%'])]);
    default:
      return undefined;
  }
}

/** `DESCRIBE items` */
export function describeForMysql({ columns, keys }: Table): RowSet {
  const keyOf = ({ name }: Column): Bytes => {
    const key = keys.find((each) => each.columns[0] === name);
    return key === undefined ? '' : key.isPrimary ? 'PRI' : 'UNI';
  };
  const rows = columns.map((column) => [
    column.name,
    column.type.name ?? 'text',
    column.isRequired ? 'NO' : 'YES',
    keyOf(column),
    column.default?.replace(/^'(.*)'$/s, '$1') ?? null,
    column.isNumbered === true ? 'auto_increment' : '',
  ]);
  return textRows(['Field', 'Type', 'Null', 'Key', 'Default', 'Extra'], rows);
}

/** What `\d items` prints: its columns. */
export function describeForPostgres(name: Bytes, { columns }: Table): RowSet {
  const rows = columns.map((column) => [
    column.name,
    column.type.name ?? 'text',
    '',
    column.isRequired ? 'not null' : '',
    column.isNumbered === true
      ? `nextval('${name}_${column.name}_seq'::regclass)`
      : (column.default?.replace(/^'.*'$/s, `$&::${column.type.name}`) ?? ''),
  ]);
  return textRows(['Column', 'Type', 'Collation', 'Nullable', 'Default'], rows);
}

/** The lines below them. */
export function keysForPostgres({ keys, checks, references }: Table): Bytes {
  const lines = keys.map(
    ({ name, columns, isPrimary }) =>
      `    "${name}" ${isPrimary ? 'PRIMARY KEY' : 'UNIQUE CONSTRAINT'}, btree (${columns.join(', ')})\n`,
  );
  const rules = checks.map(({ name, condition }) => `    "${name}" CHECK (${condition})\n`);
  const others = references.map(
    ({ name, columns, table, to }) =>
      `    "${name}" FOREIGN KEY (${columns.join(', ')}) REFERENCES ${table}(${to.join(', ')})\n`,
  );
  const part = (title: Bytes, all: readonly Bytes[]): Bytes => (all.length === 0 ? '' : `${title}:\n${all.join('')}`);
  return part('Indexes', lines) + part('Check constraints', rules) + part('Foreign-key constraints', others);
}
