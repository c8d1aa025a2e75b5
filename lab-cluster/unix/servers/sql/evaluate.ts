// Computes the expressions of SQL for a row, or for the rows of a group.
import { perlPattern } from '../../../base/text/user-pattern.ts';
import type { Bytes } from '../../program.ts';
import { noColumn, SqlError, unsupported } from './errors.ts';
import { aggregate, isAggregate, MAX_REPEATS, scalarFunctions, typeOfCall } from './functions.ts';
import type { Expression, SelectQuery } from './syntax.ts';
import {
  BOOL,
  compareValues,
  type Dialect,
  INT,
  isTrue,
  numberFrom,
  TEXT,
  textOf,
  type Value,
  type ValueType,
} from './values.ts';

export interface Field {
  readonly table: Bytes;
  readonly name: Bytes;
  readonly type: ValueType;
  /** Its value says which row of the table it is. */
  readonly isKey?: boolean;
}

export interface RowSet {
  readonly fields: readonly Field[];
  readonly rows: readonly (readonly Value[])[];
}

export interface Scope {
  readonly dialect: Dialect;
  readonly fields: readonly Field[];
  readonly row: readonly Value[];
  /** The rows of a group. Only with them, there are aggregate functions. */
  readonly group?: RowSet['rows'];
  /** The row of the query around this one. */
  readonly outer?: Scope;
  /** The part of the statement, as MySQL's errors name it. */
  readonly where?: Bytes;
  /** `version()`, `now()`, `@@hostname` … */
  valueOf(name: Bytes): Bytes | undefined;
  runQuery(query: SelectQuery, outer: Scope): RowSet;
}

export function evaluate(expression: Expression, scope: Scope): Value {
  switch (expression.op) {
    case 'value':
      return expression.value;
    case 'column': {
      const found = findColumn(expression, scope);
      return found.scope.row[found.index] ?? null;
    }
    case 'call':
      return call(expression, scope);
    case 'not': {
      const value = evaluate(expression.of, scope);
      return value === null ? null : !isTrue(value);
    }
    case 'minus': {
      const value = evaluate(expression.of, scope);
      return value === null ? null : -numberFrom(value);
    }
    case 'binary':
      return binary(expression, scope);
    case 'in':
      return isIn(expression, scope);
    case 'isNull':
      return evaluate(expression.of, scope) === null;
    case 'isTrue':
      return isTrue(evaluate(expression.of, scope));
    case 'case': {
      const found = expression.branches.find(([when]) => isTrue(evaluate(when, scope)));
      return evaluate(found?.[1] ?? expression.otherwise, scope);
    }
    case 'cast':
      return convert(evaluate(expression.of, scope), expression.type, scope.dialect);
    case 'query':
      return scope.runQuery(expression.query, scope).rows[0]?.[0] ?? null;
    case 'exists':
      return scope.runQuery(expression.query, scope).rows.length > 0;
  }
}

interface Found {
  readonly scope: Scope;
  readonly index: number;
  readonly field: Field;
}

export function findColumn({ table, name, at }: Extract<Expression, { op: 'column' }>, scope: Scope): Found {
  for (let within: Scope | undefined = scope; within !== undefined; within = within.outer) {
    const matches = within.fields.flatMap((field, index) =>
      field.name.toLowerCase() === name.toLowerCase() && (table === undefined || field.table === table)
        ? [{ scope: within, index, field }]
        : [],
    );
    const [first, second] = matches;
    if (second !== undefined && table === undefined) {
      if (scope.dialect === 'mysql')
        throw new SqlError('1052 23000', `Column '${name}' in ${scope.where ?? 'field list'} is ambiguous`);
      throw new SqlError('42702', `column reference "${name}" is ambiguous`, { at });
    }
    if (first !== undefined) return first;
  }
  if (table !== undefined && scope.dialect === 'postgres' && !scope.fields.some((field) => field.table === table))
    throw new SqlError('42P01', `missing FROM-clause entry for table "${table}"`, { at });
  throw noColumn(scope.dialect, table === undefined ? name : `${table}.${name}`, {
    at,
    ...(scope.where === undefined ? {} : { where: scope.where }),
  });
}

function call(expression: Extract<Expression, { op: 'call' }>, scope: Scope): Value {
  const { name, args, isDistinct, at } = expression;
  if (isAggregate(name)) {
    const { group } = scope;
    if (group === undefined) {
      if (scope.dialect === 'mysql') throw new SqlError('1111 HY000', 'Invalid use of group function');
      throw new SqlError('42803', 'aggregate functions are not allowed in WHERE', { at });
    }
    const values = group.map((row) => args.map((each) => evaluate(each, withoutGroup(scope, row))));
    return aggregate(name, values, isDistinct);
  }
  const run = Object.hasOwn(scalarFunctions, name) ? scalarFunctions[name] : undefined;
  if (run !== undefined) {
    const values = args.map((each) => evaluate(each, scope));
    const isTooLong = name === 'repeat' && Number(values[1]) > MAX_REPEATS;
    if (isTooLong) throw unsupported(scope.dialect, `call of repeat: the limit is ${MAX_REPEATS} times`);
    return run(values);
  }
  const value = args.length === 0 ? scope.valueOf(name) : undefined;
  if (value === undefined) throw unsupported(scope.dialect, `function: ${name}`);
  return value;
}

function withoutGroup({ group: _, ...scope }: Scope, row: readonly Value[]): Scope {
  return { ...scope, row };
}

function binary({ sign, left, right }: Extract<Expression, { op: 'binary' }>, scope: Scope): Value {
  const a = evaluate(left, scope);
  if (sign === 'and' || sign === 'or') {
    const decides = sign === 'or';
    if (a !== null && isTrue(a) === decides) return decides;
    const b = evaluate(right, scope);
    if (b !== null && isTrue(b) === decides) return decides;
    return a === null || b === null ? null : !decides;
  }
  const b = evaluate(right, scope);
  if (a === null || b === null) return null;
  if (sign === '||')
    return scope.dialect === 'mysql'
      ? isTrue(a) || isTrue(b)
      : plainText(a, scope.dialect) + plainText(b, scope.dialect);
  if (/^(?:i?like|rlike|regexp|!?~\*?)$/.test(sign))
    return matches(sign, plainText(a, scope.dialect), plainText(b, scope.dialect), scope.dialect);
  if (/^(?:[+\-*/%]|div|mod)$/.test(sign))
    return arithmetic(sign, a, b, {
      dialect: scope.dialect,
      isWhole: [left, right].every((each) => typeOf(each, scope).kind === 'int'),
    });
  if (sign.startsWith('-')) throw unsupported(scope.dialect, `operator: ${sign}`);
  return isOrdered(sign, order(a, b, scope.dialect) ?? 0);
}

function isOrdered(sign: Bytes, difference: number): boolean {
  switch (sign) {
    case '=':
      return difference === 0;
    case '<':
      return difference < 0;
    case '>':
      return difference > 0;
    case '<=':
      return difference <= 0;
    case '>=':
      return difference >= 0;
    default:
      return difference !== 0;
  }
}

/** MySQL ignores the case of letters. PostgreSQL compares no number with a text that is none. */
function order(a: Value, b: Value, dialect: Dialect): number | undefined {
  if (dialect === 'mysql')
    return compareValues(typeof a === 'string' ? a.toLowerCase() : a, typeof b === 'string' ? b.toLowerCase() : b);
  const wrong =
    typeof a === 'number' && typeof b === 'string' ? b : typeof a === 'string' && typeof b === 'number' ? a : undefined;
  if (wrong !== undefined && Number.isNaN(numberFrom(wrong)))
    throw new SqlError('22P02', `invalid input syntax for type integer: "${wrong}"`);
  return compareValues(a, b);
}

function arithmetic(
  sign: Bytes,
  a: Value,
  b: Value,
  { dialect, isWhole }: { readonly dialect: Dialect; readonly isWhole: boolean },
): Value {
  const [left, right] = [numberFrom(a), numberFrom(b)];
  if (Number.isNaN(left) || Number.isNaN(right))
    throw unsupported(dialect, `calculation: ${String(a)} ${sign} ${String(b)}`);
  if (sign === '+') return left + right;
  if (sign === '-') return left - right;
  if (sign === '*') return left * right;
  if (right === 0) {
    if (dialect === 'mysql') return null;
    throw new SqlError('22012', 'division by zero');
  }
  if (sign === '%' || sign === 'mod') return left % right;
  return sign === 'div' || (isWhole && dialect === 'postgres') ? Math.trunc(left / right) : left / right;
}

function matches(sign: Bytes, text: Bytes, pattern: Bytes, dialect: Dialect): boolean {
  const isPattern = sign.endsWith('like') && sign !== 'rlike';
  const ignoresCase = dialect === 'mysql' || sign === 'ilike' || sign.endsWith('*');
  const source = isPattern
    ? `^${pattern
        .replace(/[.*+?^${}()|[\]\\]/g, '\\$&')
        .replaceAll('%', '.*')
        .replaceAll('_', '.')}$`
    : pattern;
  const compiled = perlPattern(source, { ignoresCase, dotMatchesAll: true });
  if (compiled === 'too slow') throw unsupported(dialect, 'regular expression');
  if (compiled === 'invalid')
    throw new SqlError(dialect === 'mysql' ? '3685 HY000' : '2201B', `invalid regular expression: ${pattern}`);
  return (compiled(text) !== undefined) !== sign.startsWith('!');
}

function isIn({ of, list }: Extract<Expression, { op: 'in' }>, scope: Scope): Value {
  const value = evaluate(of, scope);
  const values =
    'items' in list
      ? scope.runQuery(list, scope).rows.map(([first = null]) => first)
      : list.map((each) => evaluate(each, scope));
  if (value === null) return null;
  if (values.some((each) => each !== null && order(value, each, scope.dialect) === 0)) return true;
  return values.includes(null) ? null : false;
}

export function plainText(value: Value, dialect: Dialect): Bytes {
  return textOf(value, TEXT, dialect) ?? '';
}

/** Converts a value to a type, or throws the server's error. */
export function convert(value: Value, type: ValueType, dialect: Dialect): Value {
  if (value === null) return null;
  switch (type.kind) {
    case 'int':
    case 'decimal':
    case 'float': {
      const number = numberFrom(value);
      const isWrong =
        Number.isNaN(number) || (type.kind === 'int' && typeof value === 'string' && !Number.isInteger(number));
      if (isWrong)
        throw new SqlError(
          dialect === 'mysql' ? '1366 HY000' : '22P02',
          `invalid input syntax for type ${type.name ?? 'integer'}: "${plainText(value, dialect)}"`,
        );
      return type.kind === 'int'
        ? Math.round(number)
        : type.scale === undefined
          ? number
          : Number(number.toFixed(Math.min(20, type.scale)));
    }
    case 'bool': {
      const text = plainText(value, dialect).toLowerCase();
      if (!/^(?:t|true|y|yes|on|1|f|false|n|no|off|0)$/.test(text))
        throw new SqlError(
          dialect === 'mysql' ? '1366 HY000' : '22P02',
          `invalid input syntax for type boolean: "${text}"`,
        );
      return /^(?:t|y|on|1)/.test(text);
    }
    case 'date':
      return plainText(value, dialect).slice(0, 10);
    case 'time':
      return type.name?.includes('with time zone') === true
        ? plainText(value, dialect)
        : plainText(value, dialect).replace(/\+00$/, '');
    case 'text':
      return plainText(value, dialect);
  }
}

export function typeOf(expression: Expression, scope: Scope): ValueType {
  switch (expression.op) {
    case 'value':
    case 'cast':
      return expression.type;
    case 'column':
      return findColumn(expression, scope).field.type;
    case 'call':
      return typeOfCall(
        expression.name,
        expression.args.map((each) => typeOf(each, scope)),
        expression.args,
        scope.dialect,
      );
    case 'minus':
      return typeOf(expression.of, scope);
    case 'case':
      return typeOf(expression.branches[0]?.[1] ?? expression.otherwise, scope);
    case 'query':
      return scope.runQuery(expression.query, scope).fields[0]?.type ?? TEXT;
    case 'binary':
      return typeOfBinary(
        expression.sign,
        typeOf(expression.left, scope),
        typeOf(expression.right, scope),
        scope.dialect,
      );
    default:
      return BOOL;
  }
}

function typeOfBinary(sign: Bytes, left: ValueType, right: ValueType, dialect: Dialect): ValueType {
  if (sign === '||' && dialect === 'postgres') return TEXT;
  if (!/^(?:[+\-*/%]|div|mod)$/.test(sign)) return BOOL;
  if (left.kind === 'float' || right.kind === 'float') return { kind: 'float' };
  const scales = [left.scale ?? 0, right.scale ?? 0] as const;
  const isWhole = left.kind !== 'decimal' && right.kind !== 'decimal';
  if (sign === '/')
    return isWhole && dialect === 'postgres'
      ? INT
      : { kind: 'decimal', scale: dialect === 'mysql' ? scales[0] + 4 : 16 };
  if (isWhole) return INT;
  return { kind: 'decimal', scale: sign === '*' ? scales[0] + scales[1] : Math.max(...scales) };
}
