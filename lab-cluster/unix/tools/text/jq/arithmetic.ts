// The operators `+ - * / %` of jq, which also work on texts, arrays and objects.
import { compareJson, isArray, isObject, JqError, type Json, type JsonObject, typeOf } from './json.ts';
import { printJson } from './print-json.ts';
import type { Arithmetic } from './syntax.ts';

const MAX_TEXT = 50_000_000;

export function calculate(operator: Arithmetic, a: Json, b: Json): Json {
  const result = operations[operator](a, b);
  if (result === undefined) throw new JqError(`${describe(a)} and ${describe(b)} cannot be ${verbs[operator]}`);
  return result;
}

const verbs: Readonly<Record<Arithmetic, string>> = {
  '+': 'added',
  '-': 'subtracted',
  '*': 'multiplied',
  '/': 'divided',
  '%': 'divided',
};

/** Undefined: not for these types. */
const operations: Readonly<Record<Arithmetic, (a: Json, b: Json) => Json | undefined>> = {
  '+'(a, b) {
    if (a === null) return b;
    if (b === null) return a;
    if (typeof a === 'number' && typeof b === 'number') return a + b;
    if (typeof a === 'string' && typeof b === 'string') return a + b;
    if (isArray(a) && isArray(b)) return [...a, ...b];
    return isObject(a) && isObject(b) ? new Map([...a, ...b]) : undefined;
  },
  '-'(a, b) {
    if (typeof a === 'number' && typeof b === 'number') return a - b;
    return isArray(a) && isArray(b)
      ? a.filter((item) => !b.some((other) => compareJson(item, other) === 0))
      : undefined;
  },
  '*'(a, b) {
    if (typeof a === 'number' && typeof b === 'number') return a * b;
    if (typeof a === 'string' && typeof b === 'number') return repeatText(a, b);
    return isObject(a) && isObject(b) ? mergeDeep(a, b) : undefined;
  },
  '/'(a, b) {
    if (typeof a === 'string' && typeof b === 'string') return splitText(a, b);
    if (typeof a !== 'number' || typeof b !== 'number') return undefined;
    if (b === 0) throw new JqError(`${describe(a)} and ${describe(b)} cannot be divided because the divisor is zero`);
    return a / b;
  },
  '%'(a, b) {
    if (typeof a !== 'number' || typeof b !== 'number') return undefined;
    const divisor = Math.abs(Math.trunc(b));
    if (divisor === 0)
      throw new JqError(`${describe(a)} and ${describe(b)} cannot be divided (remainder) because the divisor is zero`);
    return (Math.trunc(a) % divisor) + 0;
  },
};

export function splitText(text: string, separator: string): readonly string[] {
  return text === '' ? [] : text.split(separator);
}

/** `number (1)`, as error messages name a value. */
function describe(value: Json): string {
  const text = printJson(value);
  return `${typeOf(value)} (${text.length > 11 ? `${text.slice(0, 10)}...` : text})`;
}

function repeatText(text: string, times: number): Json {
  if (times <= 0) return null;
  const count = Math.max(1, Math.ceil(times));
  if (text.length * count > MAX_TEXT) throw new JqError('Repeat string result too long');
  return text.repeat(count);
}

function mergeDeep(a: JsonObject, b: JsonObject): JsonObject {
  const merged = new Map(a);
  for (const [key, value] of b) {
    const before = merged.get(key) ?? null;
    merged.set(key, isObject(before) && isObject(value) ? mergeDeep(before, value) : value);
  }
  return merged;
}
