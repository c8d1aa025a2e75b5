// The errors of MySQL and PostgreSQL, each with its code and its words.
import type { Bytes } from '../../program.ts';
import type { Dialect } from './values.ts';
import { limitError } from '../../unsimulated.ts';

export interface ErrorDetails {
  /** PostgreSQL prints it in a line of its own. */
  readonly detail?: Bytes;
  /** Where in the statement the problem is. */
  readonly at?: number;
}

/** An error that the client gets. `code`: as PostgreSQL has it, or MySQL's number with the state. */
export class SqlError extends Error {
  readonly code: Bytes;
  readonly details: ErrorDetails;

  constructor(code: Bytes, message: Bytes, details: ErrorDetails = {}) {
    super(message);
    this.code = code;
    this.details = details;
  }
}

/** The codes for a missing feature. They tell a client that the error is a limit of the simulation. */
export const UNSUPPORTED = { mysql: '1235', postgres: '0A000' } as const;

export function unsupported(dialect: Dialect, what: Bytes): SqlError {
  return limitError(
    `this ${what}`,
    (message) => new SqlError(dialect === 'mysql' ? `${UNSUPPORTED.mysql} 42000` : UNSUPPORTED.postgres, message),
  );
}

export function syntaxError(dialect: Dialect, statement: Bytes, at: number, word: Bytes): SqlError {
  if (dialect === 'postgres')
    return new SqlError('42601', word === '' ? 'syntax error at end of input' : `syntax error at or near "${word}"`, {
      at,
    });
  const line = statement.slice(0, at).split('\n').length;
  const manual =
    'You have an error in your SQL syntax; check the manual that corresponds to your MySQL server version for the right syntax to use';
  return new SqlError('1064 42000', `${manual} near '${statement.slice(at, at + 80)}' at line ${line}`);
}

/** `reason` is the system's message. Simplified: PostgreSQL's message names the same file for every table. */
export function diskFull(dialect: Dialect, reason: Bytes): SqlError {
  if (dialect === 'mysql') return new SqlError('1030 HY000', `Got error 28 - '${reason}' from storage engine`);
  return new SqlError('53100', `could not extend file "base/5/16384": ${reason}`);
}

export function noTable(dialect: Dialect, database: Bytes, table: Bytes, at?: number): SqlError {
  if (dialect === 'mysql') return new SqlError('1146 42S02', `Table '${database}.${table}' doesn't exist`);
  return new SqlError('42P01', `relation "${table}" does not exist`, at === undefined ? {} : { at });
}

export function noDatabase(dialect: Dialect, name: Bytes): SqlError {
  if (dialect === 'mysql')
    return name === ''
      ? new SqlError('1046 3D000', 'No database selected')
      : new SqlError('1049 42000', `Unknown database '${name}'`);
  return new SqlError('3D000', `database "${name}" does not exist`);
}

/** `where`: the part of the statement, as MySQL names it. */
export function noColumn(
  dialect: Dialect,
  name: Bytes,
  { at, where = 'field list' }: { readonly at?: number; readonly where?: Bytes } = {},
): SqlError {
  if (dialect === 'mysql') return new SqlError('1054 42S22', `Unknown column '${name}' in '${where}'`);
  return new SqlError(
    '42703',
    `column ${name.includes('.') ? name : `"${name}"`} does not exist`,
    at === undefined ? {} : { at },
  );
}
