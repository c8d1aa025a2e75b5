// The values of SQL and their types: how they are read, compared and printed by MySQL and PostgreSQL.
import type { Bytes } from '../../program.ts';

export type Value = Bytes | number | boolean | null;
export type Dialect = 'mysql' | 'postgres';

export type TypeKind = 'bool' | 'date' | 'decimal' | 'float' | 'int' | 'text' | 'time';

export interface ValueType {
  readonly kind: TypeKind;
  /** Digits after the point of a decimal number. */
  readonly scale?: number;
  /** The most characters of a text. */
  readonly length?: number;
  /** As the server names the type: `character varying(20)`, `varchar(20)`. */
  readonly name?: Bytes;
}

export const TEXT: ValueType = { kind: 'text' };
export const INT: ValueType = { kind: 'int' };
export const BOOL: ValueType = { kind: 'bool' };

/** What a client gets. */
export function textOf(value: Value, { kind, scale }: ValueType, dialect: Dialect): Bytes | null {
  if (value === null) return null;
  if (typeof value === 'boolean') return dialect === 'mysql' ? String(Number(value)) : value ? 't' : 'f';
  if (typeof value === 'number')
    return kind === 'decimal' && scale !== undefined ? value.toFixed(Math.min(scale, 20)) : String(value);
  return value;
}

/** Undefined: one of them is NULL, so the result is unknown. */
export function compareValues(a: Value, b: Value): number | undefined {
  if (a === null || b === null) return undefined;
  if (typeof a === 'string' && typeof b === 'string') return a < b ? -1 : Number(a > b);
  const [left, right] = [numberFrom(a), numberFrom(b)];
  if (!Number.isNaN(left) && !Number.isNaN(right)) return Math.sign(left - right);
  return String(a) < String(b) ? -1 : Number(String(a) > String(b));
}

export function numberFrom(value: Value): number {
  if (typeof value !== 'string') return Number(value);
  if (value === 't' || value === 'true') return 1;
  if (value === 'f' || value === 'false') return 0;
  return value.trim() === '' ? Number.NaN : Number(value);
}

export function isTrue(value: Value): boolean {
  return typeof value === 'string' ? value === 't' || value === 'true' || Number.parseFloat(value) > 0 : Boolean(value);
}

const INTS: Readonly<Record<Bytes, Bytes>> = {
  bigint: 'bigint',
  bigserial: 'bigint',
  int: 'integer',
  int2: 'smallint',
  int4: 'integer',
  int8: 'bigint',
  integer: 'integer',
  mediumint: 'mediumint',
  serial: 'integer',
  smallint: 'smallint',
  smallserial: 'smallint',
  tinyint: 'tinyint',
};

const TIMES: Readonly<Record<Bytes, Bytes>> = {
  datetime: 'datetime',
  time: 'time without time zone',
  timestamp: 'timestamp without time zone',
  timestamptz: 'timestamp with time zone',
};

/** The type of a column or cast. `sizes`: the numbers in brackets. */
export function typeNamed(word: Bytes, sizes: readonly number[], dialect: Dialect): ValueType {
  const name = word.toLowerCase();
  const [first, second] = sizes;
  const inBrackets = sizes.length === 0 ? '' : `(${sizes.join(',')})`;
  const named = (inPostgres: Bytes): Bytes =>
    dialect === 'mysql' ? name.replace(/^integer$/, 'int') + inBrackets : inPostgres;
  if (Object.hasOwn(INTS, name)) return { kind: 'int', name: named(INTS[name] ?? name) };
  if (Object.hasOwn(TIMES, name)) return { kind: 'time', name: named(TIMES[name] ?? name) };
  switch (name) {
    case 'bool':
    case 'boolean':
      return { kind: 'bool', name: dialect === 'mysql' ? 'tinyint(1)' : 'boolean' };
    case 'date':
      return { kind: 'date', name };
    case 'dec':
    case 'decimal':
    case 'numeric': {
      const scale = second ?? (first === undefined && dialect === 'postgres' ? undefined : 0);
      const shown = dialect === 'mysql' ? `decimal(${first ?? 10},${second ?? 0})` : `numeric${inBrackets}`;
      return { kind: 'decimal', ...(scale === undefined ? {} : { scale }), name: shown };
    }
    case 'double':
    case 'float':
    case 'float8':
    case 'real':
      return { kind: 'float', name: named(name === 'real' ? 'real' : 'double precision') };
    case 'char':
    case 'character':
    case 'varchar':
      return {
        kind: 'text',
        ...(first === undefined ? {} : { length: first }),
        name: named(`${name === 'varchar' ? 'character varying' : 'character'}${inBrackets}`),
      };
    default:
      return { kind: 'text', name: name + inBrackets };
  }
}
