// The functions of SQL that tutorials use: on single values, and on the rows of a group.
import { toText } from '../../bytes.ts';
import type { Bytes } from '../../program.ts';
import type { Expression } from './syntax.ts';
import { compareValues, type Dialect, INT, isTrue, numberFrom, TEXT, type Value, type ValueType } from './values.ts';

type ScalarFunction = (args: readonly Value[]) => Value;

export const MAX_REPEATS = 10_000;

/** Most functions give NULL if an argument is NULL. */
function strict(run: (...texts: readonly Bytes[]) => Value): ScalarFunction {
  return (args) => (args.includes(null) ? null : run(...args.map(String)));
}

function numeric(run: (...numbers: readonly number[]) => number): ScalarFunction {
  return (args) => (args.includes(null) ? null : run(...args.map(numberFrom)));
}

const first = (args: readonly Value[]): Value => args.find((value) => value !== null) ?? null;
const most =
  (wanted: number): ScalarFunction =>
  (args) =>
    args.includes(null)
      ? null
      : args.reduce((best, value) => ((compareValues(value, best) ?? 0) * wanted > 0 ? value : best), args[0] ?? null);
const length = strict((text = '') => toText(text).length);
const part = strict((text = '', start = '1', count) => {
  const from = Number(start) > 0 ? Number(start) - 1 : text.length + Number(start);
  return text.slice(from, count === undefined ? undefined : from + Number(count));
});
const round = numeric((value = 0, digits = 0) => {
  const factor = 10 ** digits;
  return (Math.sign(value) * Math.round(Math.abs(value) * factor + 1e-9)) / factor;
});

export const scalarFunctions: Readonly<Record<Bytes, ScalarFunction>> = {
  abs: numeric((value = 0) => Math.abs(value)),
  ceil: numeric((value = 0) => Math.ceil(value)),
  ceiling: numeric((value = 0) => Math.ceil(value)),
  char_length: length,
  coalesce: first,
  concat: (args) => args.filter((value) => value !== null).join(''),
  concat_ws: ([between = '', ...args]) => args.filter((value) => value !== null).join(String(between)),
  date: strict((text = '') => text.slice(0, 10)),
  floor: numeric((value = 0) => Math.floor(value)),
  greatest: most(1),
  if: ([condition = null, then = null, otherwise = null]) => (isTrue(condition) ? then : otherwise),
  ifnull: first,
  least: most(-1),
  left: strict((text = '', count) => text.slice(0, Number(count))),
  length,
  lower: strict((text = '') => text.toLowerCase()),
  ltrim: strict((text = '') => text.trimStart()),
  mod: numeric((a = 0, b = 1) => a % b),
  nullif: ([a = null, b = null]) => (compareValues(a, b) === 0 ? null : a),
  power: numeric((a = 0, b = 1) => a ** b),
  repeat: strict((text = '', count) => text.repeat(Math.min(MAX_REPEATS, Math.max(0, Number(count))))),
  replace: strict((text = '', old = '', by = '') => (old === '' ? text : text.replaceAll(old, by))),
  reverse: strict((text = '') => text.split('').reverse().join('')),
  right: strict((text = '', count) => text.slice(-Number(count))),
  round,
  rtrim: strict((text = '') => text.trimEnd()),
  sqrt: numeric((value = 0) => Math.sqrt(value)),
  substr: part,
  substring: part,
  trim: strict((text = '') => text.trim()),
  upper: strict((text = '') => text.toUpperCase()),
  year: strict((text = '') => Number(text.slice(0, 4))),
};

const AGGREGATES = new Set(['avg', 'count', 'group_concat', 'max', 'min', 'string_agg', 'sum']);

export function isAggregate(name: Bytes): boolean {
  return AGGREGATES.has(name);
}

/** `rows`: the arguments for each row of the group. */
export function aggregate(name: Bytes, rows: readonly (readonly Value[])[], isDistinct: boolean): Value {
  if (name === 'count' && rows[0]?.length === 0) return rows.length;
  const all = rows.map(([value = null]) => value).filter((value) => value !== null);
  const values = isDistinct ? [...new Set(all)] : all;
  if (name === 'count') return values.length;
  if (values.length === 0) return null;
  switch (name) {
    case 'sum':
    case 'avg': {
      const sum = values.reduce<number>((total, value) => total + numberFrom(value), 0);
      return name === 'sum' ? sum : sum / values.length;
    }
    case 'min':
    case 'max':
      return values.reduce((best, value) =>
        (compareValues(value, best) ?? 0) * (name === 'min' ? -1 : 1) > 0 ? value : best,
      );
    default:
      return values.join(String(rows[0]?.[1] ?? ','));
  }
}

const TEXTS =
  /^(?:concat|group_concat|string_agg|lower|upper|l?r?trim|repl|repeat|reverse|left|right|subst|date|current_|now|version|user|session|@)/;

export function typeOfCall(
  name: Bytes,
  args: readonly ValueType[],
  expressions: readonly Expression[],
  dialect: Dialect,
): ValueType {
  const [type = TEXT, second] = args;
  if (name === 'avg')
    return type.kind === 'float' ? type : { kind: 'decimal', scale: dialect === 'mysql' ? (type.scale ?? 0) + 4 : 16 };
  if (name === 'round') {
    const digits = expressions[1];
    return {
      kind: type.kind === 'float' ? 'float' : 'decimal',
      scale: digits?.op === 'value' ? numberFrom(digits.value) : 0,
    };
  }
  if (name === 'if') return second ?? TEXT;
  if (['coalesce', 'ifnull', 'nullif', 'greatest', 'least', 'min', 'max', 'sum', 'abs', 'mod'].includes(name))
    return type;
  if (name === 'sqrt' || name === 'power') return { kind: 'float' };
  return args.length === 0 ? (name === 'count' ? INT : TEXT) : TEXTS.test(name) ? TEXT : INT;
}
