// CREATE TABLE and ALTER TABLE: columns with their types and rules, keys, references and checks.
import type { Bytes } from '../../program.ts';
import type { Cursor } from './cursor.ts';
import { SqlError, unsupported } from './errors.ts';
import { parseExpression, parseType } from './parse-query.ts';
import { type Column, columnIndex, type Table } from './tables.ts';
import type { Value } from './values.ts';

/** `REFERENCES items (id) ON DELETE CASCADE`: the words after it. */
const AFTER_REFERENCE = ['match', 'on', 'deferrable', 'initially'];
const TABLE_RULES = ['constraint', 'primary', 'unique', 'foreign', 'check', 'key', 'index', 'fulltext'];

export function emptyTable(): Table {
  return { columns: [], keys: [], references: [], checks: [], rows: [], lastNumber: 0 };
}

/** The list in the brackets of CREATE TABLE. */
export function parseDefinitions(cursor: Cursor, name: Bytes, table: Table): void {
  cursor.inBrackets(() =>
    cursor.list(() => {
      if (TABLE_RULES.some((word) => cursor.isNext(word))) parseRule(cursor, name, table);
      else parseColumn(cursor, name, table);
    }),
  );
  // Options of the table, such as `ENGINE=InnoDB`, have no effect.
  while (!cursor.isAtEnd && !cursor.isNext(';')) cursor.take();
}

function parseColumn(cursor: Cursor, table: Bytes, target: Table): void {
  const name = cursor.name();
  if (columnIndex(target, name) >= 0)
    throw new SqlError(
      cursor.dialect === 'mysql' ? '1060 42S21' : '42701',
      cursor.dialect === 'mysql' ? `Duplicate column name '${name}'` : `column "${name}" specified more than once`,
    );
  let isNumbered = /^(?:small|big)?serial$/i.test(cursor.peek().text);
  const type = parseType(cursor);
  let isRequired = isNumbered;
  let value: Bytes | undefined;
  for (;;) {
    const start = cursor.peek();
    if (cursor.accept('not', 'null')) isRequired = true;
    else if (cursor.accept('null')) isRequired = false;
    else if (cursor.accept('primary', 'key') || cursor.accept('key')) {
      isRequired = true;
      addKey(target, cursor.dialect === 'mysql' ? 'PRIMARY' : `${table}_pkey`, [name], true);
    } else if (cursor.accept('unique')) {
      cursor.accept('key');
      addKey(target, cursor.dialect === 'mysql' ? name : `${table}_${name}_key`, [name], false);
    } else if (cursor.accept('auto_increment')) isNumbered = true;
    else if (cursor.accept('generated')) {
      while (!cursor.accept('identity')) cursor.take();
      isNumbered = true;
      isRequired = true;
    } else if (cursor.accept('default')) {
      const first = cursor.peek();
      parseExpression(cursor, 3);
      value = cursor.textFrom(first);
    } else if (cursor.accept('check')) addCheck(cursor, target, `${table}_${name}_check`);
    else if (cursor.accept('references')) parseReference(cursor, target, `${table}_${name}_fkey`, [name]);
    else if (cursor.accept('constraint')) cursor.name();
    else if (cursor.accept('comment') || cursor.accept('collate')) cursor.take();
    else if (cursor.accept('character', 'set')) cursor.take();
    else if (cursor.accept('on', 'update')) parseExpression(cursor, 3);
    else if (start.text === ',' || start.text === ')' || start.text === ';' || cursor.isAtEnd) break;
    else cursor.fail();
  }
  const extra = { ...(value === undefined ? {} : { default: value }), ...(isNumbered ? { isNumbered } : {}) };
  target.columns = [...target.columns, { name, type, isRequired, ...extra }];
}

function parseRule(cursor: Cursor, table: Bytes, target: Table): void {
  const given = cursor.accept('constraint') ? cursor.name() : undefined;
  const names = (): readonly Bytes[] => cursor.inBrackets(() => cursor.list(() => cursor.name()));
  const isMysql = cursor.dialect === 'mysql';
  if (cursor.accept('primary', 'key')) {
    const columns = names();
    target.columns = target.columns.map((column) =>
      columns.includes(column.name) ? { ...column, isRequired: true } : column,
    );
    return addKey(target, isMysql ? 'PRIMARY' : (given ?? `${table}_pkey`), columns, true);
  }
  if (cursor.accept('unique')) {
    if (!cursor.accept('key')) cursor.accept('index');
    const own = cursor.isNext('(') ? undefined : cursor.name();
    const columns = names();
    return addKey(
      target,
      given ?? own ?? (isMysql ? (columns[0] ?? '') : `${table}_${columns.join('_')}_key`),
      columns,
      false,
    );
  }
  if (cursor.accept('foreign', 'key')) {
    if (!cursor.isNext('(')) cursor.name();
    const columns = names();
    cursor.expect('references');
    return parseReference(cursor, target, given ?? `${table}_${columns.join('_')}_fkey`, columns);
  }
  if (cursor.accept('check')) return addCheck(cursor, target, given ?? `${table}_check`);
  // An index changes no result.
  cursor.take();
  if (!cursor.isNext('(')) cursor.name();
  names();
}

function addKey(target: Table, name: Bytes, columns: readonly Bytes[], isPrimary: boolean): void {
  target.keys = [...target.keys, { name, columns, isPrimary }];
}

function addCheck(cursor: Cursor, target: Table, name: Bytes): void {
  cursor.inBrackets(() => {
    const first = cursor.peek();
    parseExpression(cursor);
    target.checks = [...target.checks, { name, condition: cursor.textFrom(first) }];
  });
}

/** Simplified: a row that others refer to can be deleted, whatever `ON DELETE` says. */
function parseReference(cursor: Cursor, target: Table, name: Bytes, columns: readonly Bytes[]): void {
  const table = cursor.name();
  const to = cursor.isNext('(') ? cursor.inBrackets(() => cursor.list(() => cursor.name())) : columns;
  while (AFTER_REFERENCE.some((word) => cursor.isNext(word))) {
    cursor.take();
    while (
      ['delete', 'update', 'cascade', 'restrict', 'set', 'null', 'default', 'no', 'action', 'full', 'deferred'].some(
        (word) => cursor.isNext(word),
      )
    )
      cursor.take();
  }
  target.references = [...target.references, { name, columns, table, to }];
}

/** `fill` gives the value that an added column gets in the rows that exist. */
export function alterTable(
  cursor: Cursor,
  name: Bytes,
  table: Table,
  fill: (column: Column) => Value,
): Bytes | undefined {
  const takesConditions = cursor.dialect === 'postgres';
  const hasNextColumn = (): boolean => columnIndex(table, cursor.peek().text) >= 0;
  let renamed: Bytes | undefined;
  cursor.list(() => {
    if (cursor.accept('add')) {
      cursor.accept('column');
      if (TABLE_RULES.some((word) => cursor.isNext(word))) return parseRule(cursor, name, table);
      const isPresent = takesConditions && cursor.accept('if', 'not', 'exists') && hasNextColumn();
      if (isPresent) return parseColumn(cursor, name, { ...table, columns: [] });
      parseColumn(cursor, name, table);
      const column = table.columns.at(-1);
      if (column !== undefined) table.rows = table.rows.map((row) => [...row, fill(column)]);
    } else if (cursor.accept('drop')) {
      cursor.accept('column');
      if (takesConditions && cursor.accept('if', 'exists') && !hasNextColumn()) return void cursor.name();
      const index = existing(cursor, table, name);
      table.columns = table.columns.filter((_, at) => at !== index);
      table.rows = table.rows.map((row) => row.filter((_, at) => at !== index));
    } else if (cursor.accept('rename', 'to')) renamed = cursor.name();
    else if (cursor.accept('rename')) {
      cursor.accept('column');
      const index = existing(cursor, table, name);
      cursor.expect('to');
      const to = cursor.name();
      table.columns = table.columns.map((column, at) => (at === index ? { ...column, name: to } : column));
    } else throw unsupported(cursor.dialect, `change of a table: ${cursor.peek().text.toUpperCase()}`);
  });
  return renamed;
}

function existing(cursor: Cursor, table: Table, name: Bytes): number {
  const column = cursor.name();
  const index = columnIndex(table, column);
  if (index >= 0) return index;
  if (cursor.dialect === 'mysql')
    throw new SqlError('1091 42000', `Can't DROP '${column}'; check that column/key exists`);
  throw new SqlError('42703', `column "${column}" of relation "${name}" does not exist`);
}
