// Runs the SQL statements of tutorials: databases, tables, rows, queries, users and transactions. It says what it
// cannot do.
import type { Bytes } from '../../program.ts';
import {
  type Changed,
  defaultOf,
  deleteRows,
  fieldsOf,
  insertRows,
  type TableChange,
  updateRows,
} from './change-rows.ts';
import { Cursor } from './cursor.ts';
import { definitionOf, dumpOf } from './dump.ts';
import { alterTable, emptyTable, parseDefinitions } from './define-table.ts';
import { noDatabase, noTable, SqlError, unsupported } from './errors.ts';
import { asLimitOfSystemTables } from './missing-parts.ts';
import type { Field, RowSet, Scope } from './evaluate.ts';
import { parseSelect } from './parse-query.ts';
import { type QuerySources, runSelect } from './run-select.ts';
import type { SelectItem, TableSource } from './syntax.ts';
import { describeForMysql, describeForPostgres, keysForPostgres, systemTable, textRows } from './system-tables.ts';
import type { Table, TableStore } from './tables.ts';
import type { Dialect } from './values.ts';

export { splitStatements } from './tokens.ts';

export interface SqlResult {
  readonly fields?: readonly Field[];
  readonly rows?: RowSet['rows'];
  /** `INSERT 0 1` */
  readonly tag: Bytes;
  readonly changed: number;
  /** The statement changed nothing, because what it makes or removes is there or gone already. */
  readonly notice?: Bytes;
}

export interface SqlSession {
  readonly dialect: Dialect;
  readonly store: TableStore;
  readonly user: Bytes;
  database: Bytes;
  /** The tables at the beginning of a transaction. */
  before?: Bytes | undefined;
  /** The value of `version()`, `now()`, `@@hostname` … */
  valueOf(name: Bytes): Bytes | undefined;
}

type Run = (cursor: Cursor, session: SqlSession) => SqlResult;

/** By their first words. The order counts: `create table` before `create`. */
const statements: readonly (readonly [words: Bytes, run: Run])[] = [
  ['select', (cursor, session) => rowsOf(runSelect(toEnd(cursor, parseSelect(cursor)), sourcesOf(session)))],
  ['insert into', (cursor, session) => change(cursor, session, 'INSERT 0', insertRows)],
  ['update', (cursor, session) => change(cursor, session, 'UPDATE', updateRows)],
  ['delete from', (cursor, session) => change(cursor, session, 'DELETE', deleteRows)],
  ['create table', createTable],
  ['create database', createDatabase],
  ['create schema', createDatabase],
  ['create user', createUser],
  ['create role', createUser],
  ['create index', (cursor) => done(cursor, 'CREATE INDEX')],
  ['create unique index', (cursor) => done(cursor, 'CREATE INDEX')],
  ['create extension', (cursor) => done(cursor, 'CREATE EXTENSION')],
  ['alter table', changeTable],
  ['alter user', createUser],
  ['alter role', createUser],
  ['drop table', dropTable],
  ['drop database', dropDatabase],
  ['drop schema', dropDatabase],
  ['drop user', dropUser],
  ['drop role', dropUser],
  ['truncate', truncate],
  ['use', useDatabase],
  ['show', show],
  ['describe', (cursor, session) => rowsOf(describeForMysql(tableNamed(cursor, session).table))],
  ['desc', (cursor, session) => rowsOf(describeForMysql(tableNamed(cursor, session).table))],
  ['begin', (cursor, session) => begin(cursor, session, 'BEGIN')],
  ['start transaction', (cursor, session) => begin(cursor, session, 'START TRANSACTION')],
  ['commit', (cursor, session) => ((session.before = undefined), done(cursor, 'COMMIT'))],
  ['rollback', rollBack],
  ['grant', (cursor) => done(cursor, 'GRANT')],
  ['revoke', (cursor) => done(cursor, 'REVOKE')],
  ['flush', (cursor) => done(cursor, 'FLUSH')],
  ['set', (cursor) => done(cursor, 'SET')],
  ['analyze', (cursor) => done(cursor, 'ANALYZE')],
];

export function runStatement(session: SqlSession, text: Bytes): SqlResult {
  const described = session.dialect === 'postgres' && text.startsWith('\\') ? describe(session, text) : undefined;
  if (described !== undefined) return described;
  // The real psql reads the system tables for commands such as \d.
  if (/\bpg_catalog\./.test(text)) throw unsupported(session.dialect, 'query of system tables');
  const cursor = new Cursor(text.trim(), session.dialect);
  const found = statements.find(([words]) => cursor.accept(...words.split(' ')));
  if (found !== undefined) {
    const [words, run] = found;
    try {
      return run(words === 'select' ? new Cursor(text.trim(), session.dialect) : cursor, session);
    } catch (error) {
      throw asLimitOfSystemTables(session.dialect, text, error);
    }
  }
  if (KNOWN.test(text.trim())) throw unsupported(session.dialect, `statement: ${text.trim().slice(0, 80)}`);
  return cursor.fail();
}

/** Statements that the servers have and the lab has not. All other first words are mistakes. */
const KNOWN =
  /^(?:alter|analyze|call|check|checkpoint|close|cluster|comment|copy|create|deallocate|declare|do|drop|execute|explain|fetch|handler|kill|listen|load|lock|merge|notify|optimize|prepare|refresh|reindex|release|rename|repair|replace|reset|savepoint|security|table|unlisten|unlock|vacuum|values|with|xa)\b/i;

function done(cursor: Cursor, tag: Bytes): SqlResult {
  while (!cursor.isAtEnd) cursor.take();
  return { tag, changed: 0 };
}

function toEnd<T>(cursor: Cursor, parsed: T): T {
  cursor.end();
  return parsed;
}

function rowsOf({ fields, rows }: RowSet): SqlResult {
  return { fields, rows, tag: `SELECT ${rows.length}`, changed: 0 };
}

function saved({ store }: SqlSession, tag: Bytes, count = 0): SqlResult {
  store.save();
  return { tag, changed: count };
}

/** `USE` changes the database of a session. */
function valueIn(session: SqlSession, name: Bytes): Bytes | undefined {
  return /^(?:database|schema|current_database)$/.test(name) ? session.database : session.valueOf(name);
}

function sourcesOf(session: SqlSession): QuerySources {
  const { dialect, store } = session;
  return {
    dialect,
    valueOf: (name) => valueIn(session, name),
    table(source: TableSource) {
      const name = source.database === undefined ? source.table : `${source.database}.${source.table}`.toLowerCase();
      const found = systemTable(store, name, { database: session.database, owner: session.user });
      if (found !== undefined) return found;
      const table = find(session, source);
      if (table === undefined) throw noTable(dialect, source.database ?? session.database, source.table, source.at);
      return { fields: fieldsOf(table, source.table), rows: table.rows };
    },
  };
}

interface NamedTable {
  readonly database: Bytes | undefined;
  readonly table: Bytes;
}

/** In PostgreSQL, the first name is that of a schema. Simplified: all of them have the same tables. */
function find({ store, database, dialect }: SqlSession, named: NamedTable): Table | undefined {
  return store.database(dialect === 'mysql' ? (named.database ?? database) : database).get(named.table);
}

function tablesOf({ store, database, dialect }: SqlSession, named: NamedTable): Map<Bytes, Table> {
  return store.database(dialect === 'mysql' ? (named.database ?? database) : database);
}

interface FoundTable {
  readonly database: Bytes | undefined;
  readonly name: Bytes;
  readonly table: Table;
  readonly tables: Map<Bytes, Table>;
}

function readName(cursor: Cursor): NamedTable {
  const first = cursor.name();
  return cursor.accept('.') ? { database: first, table: cursor.name() } : { database: undefined, table: first };
}

function tableNamed(cursor: Cursor, session: SqlSession): FoundTable {
  const { at } = cursor.peek();
  const named = readName(cursor);
  const tables = tablesOf(session, named);
  const table = tables.get(named.table);
  if (table === undefined) throw noTable(session.dialect, named.database ?? session.database, named.table, at);
  return { database: named.database, name: named.table, table, tables };
}

function scopeOf(session: SqlSession): Scope {
  const sources = sourcesOf(session);
  return {
    dialect: session.dialect,
    fields: [],
    row: [],
    valueOf: (name) => valueIn(session, name),
    runQuery: (query, outer) => runSelect(query, sources, outer),
  };
}

function change(
  cursor: Cursor,
  session: SqlSession,
  tag: Bytes,
  run: (cursor: Cursor, change: TableChange) => Changed,
): SqlResult {
  const { name, table, tables, database = session.database } = tableNamed(cursor, session);
  const { count, rows } = run(cursor, {
    database,
    name,
    table,
    scope: scopeOf(session),
    otherTable: (each) => tables.get(each),
  });
  const items = cursor.accept('returning') ? parseItems(cursor) : undefined;
  cursor.end();
  const result = saved(session, `${tag} ${count}`, count);
  if (items === undefined) return result;
  const source = { database: undefined, table: name, alias: name, at: 0, join: 'cross' } as const;
  const query = {
    isDistinct: false,
    items,
    from: [source],
    where: undefined,
    groupBy: [],
    having: undefined,
    orderBy: [],
    limit: undefined,
    offset: undefined,
  };
  return {
    ...result,
    ...runSelect(query, { ...sourcesOf(session), table: () => ({ fields: fieldsOf(table, name), rows }) }),
  };
}

/** `RETURNING id, name` has the form of a query without tables. */
function parseItems(cursor: Cursor): readonly SelectItem[] {
  const start = cursor.peek().at;
  const query = new Cursor(`select ${cursor.statement.slice(start)}`, cursor.dialect);
  while (!cursor.isAtEnd) cursor.take();
  return toEnd(query, parseSelect(query)).items;
}

function createTable(cursor: Cursor, session: SqlSession): SqlResult {
  const skips = cursor.accept('if', 'not', 'exists');
  const named = readName(cursor);
  const tables = tablesOf(session, named);
  const { table: name } = named;
  if (tables.has(name)) {
    const isMysql = session.dialect === 'mysql';
    if (skips) return { tag: 'CREATE TABLE', changed: 0, notice: `relation "${name}" already exists, skipping` };
    throw new SqlError(
      isMysql ? '1050 42S01' : '42P07',
      isMysql ? `Table '${name}' already exists` : `relation "${name}" already exists`,
    );
  }
  const table = emptyTable();
  if (cursor.accept('as')) {
    const { fields, rows } = runSelect(toEnd(cursor, parseSelect(cursor)), sourcesOf(session));
    table.columns = fields.map(({ name: column, type }) => ({ name: column, type, isRequired: false }));
    table.rows = rows;
  } else parseDefinitions(cursor, name, table);
  tables.set(name, table);
  return saved(session, table.rows.length === 0 ? 'CREATE TABLE' : `SELECT ${table.rows.length}`);
}

function changeTable(cursor: Cursor, session: SqlSession): SqlResult {
  cursor.accept('if', 'exists');
  const { name, table, tables } = tableNamed(cursor, session);
  const renamed = alterTable(cursor, name, table, (column) => defaultOf(column, scopeOf(session)));
  if (renamed !== undefined) {
    tables.delete(name);
    tables.set(renamed, table);
  }
  return saved(session, 'ALTER TABLE');
}

function dropTable(cursor: Cursor, session: SqlSession): SqlResult {
  const skips = cursor.accept('if', 'exists');
  let notice: Bytes | undefined;
  cursor.list(() => {
    const named = readName(cursor);
    if (tablesOf(session, named).delete(named.table)) return;
    const { table } = named;
    if (skips) notice = `table "${table}" does not exist, skipping`;
    else if (session.dialect === 'mysql')
      throw new SqlError('1051 42S02', `Unknown table '${named.database ?? session.database}.${table}'`);
    else throw new SqlError('42P01', `table "${table}" does not exist`);
  });
  return { ...saved(session, 'DROP TABLE'), ...(notice === undefined ? {} : { notice }) };
}

function createDatabase(cursor: Cursor, session: SqlSession): SqlResult {
  const skips = cursor.accept('if', 'not', 'exists');
  const name = cursor.name();
  if (!session.store.create(name) && !skips) {
    if (session.dialect === 'mysql')
      throw new SqlError('1007 HY000', `Can't create database '${name}'; database exists`);
    throw new SqlError('42P04', `database "${name}" already exists`);
  }
  return saved(session, 'CREATE DATABASE', 1);
}

function dropDatabase(cursor: Cursor, session: SqlSession): SqlResult {
  const skips = cursor.accept('if', 'exists');
  const name = cursor.name();
  if (!session.store.drop(name) && !skips) {
    throw session.dialect === 'mysql'
      ? new SqlError('1008 HY000', `Can't drop database '${name}'; database doesn't exist`)
      : noDatabase('postgres', name);
  }
  return saved(session, 'DROP DATABASE');
}

/** `'app'@'%' IDENTIFIED BY 'secret'`, and `app WITH PASSWORD 'secret'`. Simplified: every user may do everything. */
function createUser(cursor: Cursor, session: SqlSession): SqlResult {
  const verb = /^\w+/.exec(cursor.statement)?.[0].toUpperCase() ?? '';
  cursor.accept('if', 'not', 'exists');
  const user = cursor.peek().kind === 'text' ? cursor.take().text : cursor.name();
  let password = '';
  for (let isNext = false; !cursor.isAtEnd;) {
    const { kind, text } = cursor.take();
    if (kind === 'text' && isNext) password = text;
    isNext = /^(?:by|password)$/i.test(text);
  }
  session.store.users.set(user, password);
  return saved(session, `${verb} ROLE`);
}

function dropUser(cursor: Cursor, session: SqlSession): SqlResult {
  cursor.accept('if', 'exists');
  session.store.users.delete(cursor.take().text);
  return done(cursor, saved(session, 'DROP ROLE').tag);
}

function truncate(cursor: Cursor, session: SqlSession): SqlResult {
  cursor.accept('table');
  cursor.list(() => (tableNamed(cursor, session).table.rows = []));
  return done(cursor, saved(session, 'TRUNCATE TABLE').tag);
}

function useDatabase(cursor: Cursor, session: SqlSession): SqlResult {
  const name = cursor.name();
  session.store.database(name);
  session.database = name;
  return { tag: 'USE', changed: 0 };
}

function begin(cursor: Cursor, session: SqlSession, tag: Bytes): SqlResult {
  session.before = session.store.snapshot();
  return done(cursor, tag);
}

function rollBack(cursor: Cursor, session: SqlSession): SqlResult {
  if (session.before !== undefined) session.store.restore(session.before);
  session.before = undefined;
  return done(cursor, 'ROLLBACK');
}

function show(cursor: Cursor, session: SqlSession): SqlResult {
  const { store, database, dialect } = session;
  if (dialect === 'postgres') {
    const name = cursor.name();
    const value = session.valueOf(name);
    if (value === undefined) throw new SqlError('42704', `unrecognized configuration parameter "${name}"`);
    return { ...rowsOf(textRows([name], [[value]])), tag: 'SHOW' };
  }
  if (cursor.accept('databases') || cursor.accept('schemas'))
    return rowsOf(
      textRows(
        ['Database'],
        store.names.map((name) => [name]),
      ),
    );
  if (cursor.accept('tables')) {
    const from = cursor.accept('from') || cursor.accept('in') ? cursor.name() : database;
    return rowsOf(
      textRows(
        [`Tables_in_${from}`],
        [...store.database(from).keys()].sort().map((name) => [name]),
      ),
    );
  }
  if (cursor.accept('create', 'table')) {
    const { name, table } = tableNamed(cursor, session);
    return rowsOf(textRows(['Table', 'Create Table'], [[name, definitionOf(name, table, 'mysql')]]));
  }
  if (cursor.accept('columns', 'from')) return rowsOf(describeForMysql(tableNamed(cursor, session).table));
  if (cursor.accept('variables', 'like')) {
    const name = cursor.take().text;
    const value = session.valueOf(`@@${name}`);
    return rowsOf(textRows(['Variable_name', 'Value'], value === undefined ? [] : [[name, value]]));
  }
  throw unsupported(dialect, `statement: ${cursor.statement.slice(0, 80)}`);
}

/**
 * Simplified: psql reads system tables for its commands. Here it sends the command itself, and prints the tag as the
 * text below.
 */
function describe(session: SqlSession, text: Bytes): SqlResult | undefined {
  const { store, database, user } = session;
  const [command = '', name] = text.trim().split(/\s+/);
  if (command === '\\l')
    return rowsOf(
      textRows(
        ['Name', 'Owner', 'Encoding'],
        [...store.names, 'template0', 'template1'].sort().map((each) => [each, user, 'UTF8']),
      ),
    );
  if (command === '\\dump')
    return rowsOf(
      textRows(
        ['dump'],
        [...store.database(database)].map(([each, table]) => [dumpOf(each, table, 'postgres')]),
      ),
    );
  if (command === '\\du') {
    const attributes = 'Superuser, Create role, Create DB, Replication, Bypass RLS';
    return rowsOf(
      textRows(['Role name', 'Attributes'], [[user, attributes], ...[...store.users.keys()].map((each) => [each, ''])]),
    );
  }
  if (command === '\\c') {
    const to = name ?? database;
    if (!store.names.includes(to)) throw noDatabase('postgres', to);
    session.database = to;
    return { tag: `You are now connected to database "${to}" as user "${user}".`, changed: 0 };
  }
  if (!/^\\d[t+]*$/.test(command)) return undefined;
  const tables = store.database(database);
  if (name === undefined)
    return rowsOf(
      textRows(
        ['Schema', 'Name', 'Type', 'Owner'],
        [...tables.keys()].sort().map((each) => ['public', each, 'table', user]),
      ),
    );
  const table = tables.get(name.replace(/^public\./, ''));
  if (table === undefined) return { tag: '', changed: 0 };
  return { ...rowsOf(describeForPostgres(name, table)), tag: keysForPostgres(table) };
}
