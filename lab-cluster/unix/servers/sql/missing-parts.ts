// Recognises valid SQL that our servers lack, so that it isn't reported as a mistake in the statement.
import type { Bytes } from '../../program.ts';
import { SqlError, unsupported } from './errors.ts';
import type { Dialect } from './values.ts';

/** Each pattern starts at the word where the parser stops, or at the word before it. */
const COMMON_SYNTAX =
  /^(?:over\s*[(\w]|window\s+\w+\s+as\b|partition\s+by\b|lateral\b|collate\s|(?:all|any|some)\s*\(|for\s+share\b|skip\s+locked\b)/i;
const SYNTAX: Readonly<Record<Dialect, RegExp>> = {
  postgres:
    /^(?:\w*\[|distinct\s+on\b|fetch\s+(?:first|next)\b|filter\s*\(|within\s+group\b|similar\s+to\b|at\s+time\s+zone\b|tablesample\b|is\s+distinct\b)/i,
  mysql:
    /^(?::=|interval\s+\d|regexp\s|rlike\s|with\s+rollup\b|into\s+(?:outfile\b|@)|(?:use|force)\s+index\b|separator\s|against\s*\()/i,
};
const INSERT_SET = /^insert\s+(?:ignore\s+)?into\s+\S+\s+$/i;

/** `starts`: the offsets of the word before the one that the parser didn't expect, and of that word. */
export function missingSyntax(
  dialect: Dialect,
  statement: Bytes,
  starts: readonly [number, number],
): SqlError | undefined {
  const isMissing = (at: number): boolean => {
    const rest = statement.slice(at);
    if (dialect === 'mysql' && /^set\s/i.test(rest)) return INSERT_SET.test(statement.slice(0, at));
    return COMMON_SYNTAX.test(rest) || SYNTAX[dialect].test(rest);
  };
  const start = starts.find(isMissing);
  return start === undefined ? undefined : unsupported(dialect, `syntax: ${statement.slice(start, start + 40)}`);
}

const SYSTEM_TABLE: Readonly<Record<Dialect, RegExp>> = {
  postgres: /\b(?:from|join)\s+(pg_\w+|information_schema\.\w+)/i,
  mysql: /\b(?:from|join)\s+((?:information_schema|performance_schema|sys|mysql)\.\w+)/i,
};
/** The codes for an unknown table and an unknown column. */
const UNKNOWN_NAME = ['42P01', '42703', '1146 42S02', '1054 42S22'];

/** Our servers have only a few of their own tables, each with a few columns. Other errors stay as they are. */
export function asLimitOfSystemTables(dialect: Dialect, statement: Bytes, error: unknown): unknown {
  const isUnknownName = error instanceof SqlError && UNKNOWN_NAME.includes(error.code);
  const [, table] = (isUnknownName && SYSTEM_TABLE[dialect].exec(statement)) || [];
  return table === undefined ? error : unsupported(dialect, `query of the system table ${table}`);
}
