// Writes a table as the SQL statements that make it again, as mysqldump and pg_dump do it.
import type { Bytes } from '../../program.ts';
import type { Column, Table } from './tables.ts';
import { type Dialect, textOf, type Value, type ValueType } from './values.ts';

/** CREATE TABLE, without a semicolon. */
export function definitionOf(name: Bytes, { columns, keys, references, checks }: Table, dialect: Dialect): Bytes {
  const quote = (word: Bytes): Bytes => (dialect === 'mysql' ? `\`${word}\`` : word);
  const listOf = (names: readonly Bytes[]): Bytes => names.map(quote).join(dialect === 'mysql' ? ',' : ', ');
  const lines = [
    ...columns.map((column) => `${quote(column.name)} ${columnRules(column, dialect)}`),
    ...keys.map((key) => {
      if (dialect === 'mysql')
        return key.isPrimary
          ? `PRIMARY KEY (${listOf(key.columns)})`
          : `UNIQUE KEY ${quote(key.name)} (${listOf(key.columns)})`;
      return `CONSTRAINT ${key.name} ${key.isPrimary ? 'PRIMARY KEY' : 'UNIQUE'} (${listOf(key.columns)})`;
    }),
    ...references.map(
      (each) =>
        `CONSTRAINT ${quote(each.name)} FOREIGN KEY (${listOf(each.columns)}) REFERENCES ${quote(each.table)} (${listOf(each.to)})`,
    ),
    ...checks.map((each) => `CONSTRAINT ${quote(each.name)} CHECK (${each.condition})`),
  ];
  const engine = dialect === 'mysql' ? ' ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci' : '';
  return `CREATE TABLE ${dialect === 'mysql' ? quote(name) : `public.${name}`} (\n  ${lines.join(',\n  ')}\n)${engine}`;
}

/** The table with its rows. */
export function dumpOf(name: Bytes, table: Table, dialect: Dialect): Bytes {
  const rows = table.rows.map(
    (row) => `(${table.columns.map(({ type }, index) => literalOf(row[index] ?? null, type, dialect)).join(', ')})`,
  );
  const shown = dialect === 'mysql' ? `\`${name}\`` : `public.${name}`;
  const inserts = rows.length === 0 ? '' : `INSERT INTO ${shown} VALUES ${rows.join(', ')};\n`;
  return `${definitionOf(name, table, dialect)};\n${inserts}`;
}

function columnRules({ type, isRequired, isNumbered, ...column }: Column, dialect: Dialect): Bytes {
  const isSerial = isNumbered === true && dialect === 'postgres';
  const rules = [isSerial ? 'serial' : (type.name ?? 'text')];
  if (isRequired) rules.push('NOT NULL');
  if (column.default !== undefined) rules.push(`DEFAULT ${column.default}`);
  else if (!isRequired && dialect === 'mysql') rules.push('DEFAULT NULL');
  if (isNumbered === true && !isSerial) rules.push('AUTO_INCREMENT');
  return rules.join(' ');
}

function literalOf(value: Value, type: ValueType, dialect: Dialect): Bytes {
  const text = textOf(value, type, dialect);
  if (text === null) return 'NULL';
  return typeof value === 'number' ? text : `'${text.replaceAll("'", "''")}'`;
}
