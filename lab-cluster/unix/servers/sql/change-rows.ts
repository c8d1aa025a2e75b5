// INSERT, UPDATE and DELETE: they give each column its value, and check the rules of the table.
import type { Bytes } from '../../program.ts';
import { Cursor } from './cursor.ts';
import { noColumn, SqlError } from './errors.ts';
import { convert, evaluate, type Field, plainText, type Scope } from './evaluate.ts';
import { parseExpression, parseSelect } from './parse-query.ts';
import type { Expression } from './syntax.ts';
import { type Column, columnIndex, type Key, type Table } from './tables.ts';
import { compareValues, type Dialect, isTrue, textOf, type Value } from './values.ts';

type Row = readonly Value[];

export interface TableChange {
  readonly database: Bytes;
  readonly name: Bytes;
  readonly table: Table;
  /** Without a row. */
  readonly scope: Scope;
  /** A table that a reference names. */
  readonly otherTable: (name: Bytes) => Table | undefined;
}

export interface Changed {
  readonly count: number;
  /** The new rows, for RETURNING. */
  readonly rows: readonly Row[];
}

export function fieldsOf({ columns, keys }: Table, name: Bytes): readonly Field[] {
  const primary = keys.find(({ isPrimary }) => isPrimary)?.columns ?? [];
  return columns.map((column) => ({
    table: name,
    name: column.name,
    type: column.type,
    isKey: primary.length === 1 && primary[0] === column.name,
  }));
}

/** The value of a column in rows that have none. */
export function defaultOf(column: Column, scope: Scope): Value {
  if (column.default === undefined) return null;
  return convert(
    evaluate(parseExpression(new Cursor(column.default, scope.dialect)), scope),
    column.type,
    scope.dialect,
  );
}

/** The words after the name of the table. */
export function insertRows(cursor: Cursor, change: TableChange): Changed {
  const { table, scope, name } = change;
  const given =
    cursor.isNext('(') && !cursor.isNext('(', 'select')
      ? cursor.inBrackets(() => cursor.list(() => columnNamed(cursor, table, name)))
      : undefined;
  const indexes = given ?? table.columns.map((_, index) => index);
  const lists = rowsToInsert(cursor, scope);
  const onConflict = parseConflict(cursor);
  const added: Row[] = [];
  const before = table.rows;
  const rows = [...before];
  const taken = new TakenKeys(table);
  table.rows = rows;
  try {
    for (const [at, values] of lists.entries()) {
      checkCount(values.length, { columns: indexes.length, isNamed: given !== undefined, dialect: scope.dialect, at });
      const row = table.columns.map((column, index) => {
        const position = indexes.indexOf(index);
        const value = position < 0 || position >= values.length ? undefined : values[position];
        return valueFor(column, value, { change, at });
      });
      if (onConflict && taken.conflict(row) !== undefined) continue;
      checkRow(row, change, taken);
      taken.add(row);
      added.push(row);
      rows.push(row);
    }
  } catch (error) {
    table.rows = before;
    throw error;
  }
  return { count: added.length, rows: added };
}

/** `undefined`: the statement says DEFAULT. */
function rowsToInsert(cursor: Cursor, scope: Scope): readonly (readonly (Value | undefined)[])[] {
  if (cursor.accept('default', 'values')) return [[]];
  if (cursor.isNext('select')) return scope.runQuery(parseSelect(cursor), scope).rows;
  if (!cursor.accept('values')) cursor.expect('value');
  return cursor.list(() =>
    cursor.inBrackets(() =>
      cursor.list(() => (cursor.accept('default') ? undefined : evaluate(parseExpression(cursor), scope))),
    ),
  );
}

/** True: rows that exist already are skipped. */
function parseConflict(cursor: Cursor): boolean {
  if (!cursor.accept('on', 'conflict')) return false;
  if (cursor.isNext('(')) cursor.inBrackets(() => cursor.list(() => cursor.name()));
  cursor.expect('do', 'nothing');
  return true;
}

interface Counted {
  readonly columns: number;
  readonly isNamed: boolean;
  readonly dialect: Dialect;
  readonly at: number;
}

/** PostgreSQL fills missing values at the end, if the statement names no columns. */
function checkCount(values: number, { columns, isNamed, dialect, at }: Counted): void {
  if (values === columns || values === 0) return;
  if (dialect === 'mysql') throw new SqlError('1136 21S01', `Column count doesn't match value count at row ${at + 1}`);
  if (values > columns) throw new SqlError('42601', 'INSERT has more expressions than target columns');
  if (isNamed) throw new SqlError('42601', 'INSERT has more target columns than expressions');
}

function valueFor(
  column: Column,
  given: Value | undefined,
  { change, at }: { readonly change: TableChange; readonly at: number },
): Value {
  const { table, scope } = change;
  const { dialect } = scope;
  if (column.isNumbered === true && (given === undefined || (given === null && dialect === 'mysql'))) {
    table.lastNumber++;
    return table.lastNumber;
  }
  if (given === undefined && dialect === 'mysql' && column.isRequired && column.default === undefined)
    throw new SqlError('1364 HY000', `Field '${column.name}' doesn't have a default value`);
  const value = given === undefined ? defaultOf(column, scope) : fitted(column, given, dialect, at);
  // PostgreSQL does not look at numbers that a statement gives.
  if (column.isNumbered === true && dialect === 'mysql') table.lastNumber = Math.max(table.lastNumber, Number(value));
  return value;
}

function fitted(column: Column, given: Value, dialect: Dialect, at: number): Value {
  const { type, name } = column;
  let value: Value;
  try {
    value = convert(given, type, dialect);
  } catch (error) {
    if (!(error instanceof SqlError) || dialect !== 'mysql') throw error;
    throw new SqlError(
      '1366 HY000',
      `Incorrect ${type.kind === 'int' ? 'integer' : 'decimal'} value: '${plainText(given, dialect)}' for column '${name}' at row ${at + 1}`,
    );
  }
  if (typeof value !== 'string' || type.length === undefined || value.length <= type.length) return value;
  if (dialect === 'mysql') throw new SqlError('1406 22001', `Data too long for column '${name}' at row ${at + 1}`);
  throw new SqlError('22001', `value too long for type ${type.name}`);
}

/** The values of the primary key and of unique columns in all rows. */
class TakenKeys {
  readonly #table: Table;
  readonly #values: ReadonlyMap<Key, Set<string>>;

  constructor(table: Table) {
    this.#table = table;
    this.#values = new Map(table.keys.map((key) => [key, new Set<string>()]));
    table.rows.forEach((row) => this.add(row));
  }

  add(row: Row): void {
    for (const [key, values] of this.#values) values.add(this.#textOf(key, row));
  }

  remove(row: Row): void {
    for (const [key, values] of this.#values) values.delete(this.#textOf(key, row));
  }

  /** NULL differs from every value. */
  conflict(row: Row): Key | undefined {
    for (const [key, values] of this.#values) {
      const text = this.#textOf(key, row);
      if (values.has(text) && !key.columns.some((name) => row[columnIndex(this.#table, name)] === null)) return key;
    }
    return undefined;
  }

  #textOf({ columns }: Key, row: Row): string {
    return JSON.stringify(columns.map((name) => row[columnIndex(this.#table, name)]));
  }
}

function checkRow(row: Row, { database, name, table, scope, otherTable }: TableChange, taken: TakenKeys): void {
  const { dialect } = scope;
  const { columns } = table;
  const isMysql = dialect === 'mysql';
  const shown = `Failing row contains (${columns.map(({ type }, index) => textOf(row[index] ?? null, type, dialect) ?? 'null').join(', ')}).`;
  const valuesOf = (names: readonly Bytes[]): readonly Value[] =>
    names.map((each) => row[columnIndex(table, each)] ?? null);
  const empty = columns.find(({ isRequired }, index) => isRequired && row[index] === null);
  if (empty !== undefined) {
    if (isMysql) throw new SqlError('1048 23000', `Column '${empty.name}' cannot be null`);
    throw new SqlError(
      '23502',
      `null value in column "${empty.name}" of relation "${name}" violates not-null constraint`,
      {
        detail: shown,
      },
    );
  }
  for (const check of table.checks) {
    const result = evaluate(parseExpression(new Cursor(check.condition, dialect)), {
      ...scope,
      fields: fieldsOf(table, name),
      row,
    });
    if (result === null || isTrue(result)) continue;
    if (isMysql) throw new SqlError('3819 HY000', `Check constraint '${check.name}' is violated.`);
    throw new SqlError('23514', `new row for relation "${name}" violates check constraint "${check.name}"`, {
      detail: shown,
    });
  }
  const key = taken.conflict(row);
  if (key !== undefined) {
    const values = valuesOf(key.columns).map((value) => plainText(value, dialect));
    if (isMysql)
      throw new SqlError('1062 23000', `Duplicate entry '${values.join('-')}' for key '${name}.${key.name}'`);
    throw new SqlError('23505', `duplicate key value violates unique constraint "${key.name}"`, {
      detail: `Key (${key.columns.join(', ')})=(${values.join(', ')}) already exists.`,
    });
  }
  for (const reference of table.references) {
    const values = valuesOf(reference.columns);
    const other = otherTable(reference.table);
    const indexes = reference.to.map((each) => (other === undefined ? -1 : columnIndex(other, each)));
    const isFound =
      other?.rows.some((each) =>
        indexes.every((index, at) => compareValues(each[index] ?? null, values[at] ?? null) === 0),
      ) === true;
    if (values.includes(null) || isFound) continue;
    if (isMysql)
      throw new SqlError(
        '1452 23000',
        `Cannot add or update a child row: a foreign key constraint fails (\`${database}\`.\`${name}\`, CONSTRAINT \`${reference.name}\`)`,
      );
    const detail = `Key (${reference.columns.join(', ')})=(${values.map((value) => plainText(value, dialect)).join(', ')}) is not present in table "${reference.table}".`;
    throw new SqlError(
      '23503',
      `insert or update on table "${name}" violates foreign key constraint "${reference.name}"`,
      { detail },
    );
  }
}

/** `UPDATE items SET …`: the words after the name of the table. */
export function updateRows(cursor: Cursor, change: TableChange): Changed {
  const { table, name, scope } = change;
  cursor.expect('set');
  const changes = cursor.list(() => {
    const index = columnNamed(cursor, table, name);
    cursor.expect('=');
    return { index, value: cursor.accept('default') ? undefined : parseExpression(cursor) };
  });
  const isChosen = parseWhere(cursor, change);
  const changed: Row[] = [];
  const before = table.rows;
  const rows = [...before];
  const taken = new TakenKeys(table);
  table.rows = rows;
  try {
    for (const [at, row] of before.entries()) {
      if (!isChosen(row)) continue;
      const next = [...row];
      for (const { index, value } of changes) {
        const column = table.columns[index];
        if (column === undefined) continue;
        const given =
          value === undefined
            ? defaultOf(column, scope)
            : evaluate(value, { ...scope, fields: fieldsOf(table, name), row });
        next[index] = fitted(column, given, scope.dialect, changed.length);
      }
      taken.remove(row);
      checkRow(next, change, taken);
      taken.add(next);
      rows[at] = next;
      changed.push(next);
    }
  } catch (error) {
    table.rows = before;
    throw error;
  }
  return { count: changed.length, rows: changed };
}

export function deleteRows(cursor: Cursor, change: TableChange): Changed {
  const { table } = change;
  const isChosen = parseWhere(cursor, change);
  const deleted = table.rows.filter(isChosen);
  const gone = new Set(deleted);
  table.rows = table.rows.filter((row) => !gone.has(row));
  return { count: deleted.length, rows: deleted };
}

function parseWhere(cursor: Cursor, { table, name, scope }: TableChange): (row: Row) => boolean {
  const where: Expression | undefined = cursor.accept('where') ? parseExpression(cursor) : undefined;
  const fields = fieldsOf(table, name);
  return (row) => where === undefined || isTrue(evaluate(where, { ...scope, fields, row, where: 'where clause' }));
}

function columnNamed(cursor: Cursor, table: Table, name: Bytes): number {
  const { at } = cursor.peek();
  const column = cursor.name();
  const index = columnIndex(table, column);
  if (index >= 0) return index;
  if (cursor.dialect === 'mysql') throw noColumn('mysql', column);
  throw new SqlError('42703', `column "${column}" of relation "${name}" does not exist`, { at });
}
