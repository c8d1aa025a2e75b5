// The built-in types of Python, which are also functions: `int('5')`, `list(range(3))`.
import type { Task } from '../../base/sim/sim.ts';
import { toBytes } from '../bytes.ts';
import { objectClass, raise, typeName } from './errors.ts';
import { callCarefully, type Interpreter } from './interpreter.ts';
import { itemsOf } from './iteration.ts';
import { argument, type Call } from './methods/methods.ts';
import { truthOf } from './operators.ts';
import { decode, repr, special, textOf } from './text.ts';
import { Builtin, Dict, Instance, PyBytes, PyClass, PySet, Range, Slice, Tuple, type Value } from './values.ts';
import { MAX_ITEMS } from '../size-limits.ts';

type Maker = (call: Call) => Value | Task<Value>;

function toInt(call: Call): Value {
  const value = argument(call, 0, 'x') ?? 0n;
  if (typeof value === 'bigint' || typeof value === 'boolean') return BigInt(value);
  if (typeof value === 'number') {
    if (Number.isNaN(value)) raise('ValueError', 'cannot convert float NaN to integer');
    return Number.isFinite(value)
      ? BigInt(Math.trunc(value))
      : raise('OverflowError', 'cannot convert float infinity to integer');
  }
  const given = value instanceof PyBytes ? decode(value) : value;
  if (typeof given !== 'string') {
    const own = special(call.run, value, '__int__');
    return (
      own ??
      raise(
        'TypeError',
        `int() argument must be a string, a bytes-like object or a real number, not '${typeName(value)}'`,
      )
    );
  }
  const base = Number(argument(call, 1, 'base') ?? 10n);
  const [, sign = '', digits = ''] = /^([-+]?)(.*)$/s.exec(given.trim().replaceAll('_', '')) ?? [];
  const plain = digits.replace(base === 16 ? /^0x/i : base === 8 ? /^0o/i : base === 2 ? /^0b/i : /^(?=x)x/, '');
  const isValid = plain !== '' && Array.from(plain).every((digit) => Number.parseInt(digit, base) >= 0);
  if (!isValid) return raise('ValueError', `invalid literal for int() with base ${base}: ${repr(call.run, value)}`);
  const size =
    base === 10
      ? BigInt(plain)
      : Array.from(plain).reduce((sum, digit) => sum * BigInt(base) + BigInt(Number.parseInt(digit, base)), 0n);
  return sign === '-' ? -size : size;
}

function toFloat(call: Call): Value {
  const [value = 0] = call.given;
  if (typeof value === 'bigint' || typeof value === 'boolean' || typeof value === 'number') return Number(value);
  if (typeof value !== 'string') {
    return (
      special(call.run, value, '__float__') ??
      raise('TypeError', `float() argument must be a string or a real number, not '${typeName(value)}'`)
    );
  }
  const text = value.trim().toLowerCase();
  const named = /^([-+]?)(inf|infinity|nan)$/.exec(text);
  if (named !== null) return named[2] === 'nan' ? Number.NaN : named[1] === '-' ? -Infinity : Infinity;
  return /^[-+]?(?:\d+\.?\d*|\.\d+)(?:e[-+]?\d+)?$/.test(text)
    ? Number(text)
    : raise('ValueError', `could not convert string to float: ${repr(call.run, value)}`);
}

function* toByteValue({ run, given: [value = ''] }: Call, isMutable: boolean): Task<Value> {
  if (typeof value === 'bigint') {
    run.hold(Number(value));
    return new PyBytes('\0'.repeat(Number(value)), isMutable);
  }
  if (typeof value === 'string') return new PyBytes(toBytes(value), isMutable);
  if (value instanceof PyBytes) return new PyBytes(value.data, isMutable);
  return new PyBytes((yield* itemsOf(run, value)).map((byte) => String.fromCharCode(Number(byte))).join(''), isMutable);
}

function* toDict({ run, given: [value], named }: Call): Task<Value> {
  const dict = new Dict();
  if (value instanceof Dict) for (const entry of value.entries.values()) dict.set(entry.key, entry.value);
  else if (value !== undefined) {
    for (const pair of yield* itemsOf(run, value)) {
      const [key = null, item = null] = yield* itemsOf(run, pair);
      callCarefully(() => dict.set(key, item));
    }
  }
  for (const [key, item] of named) dict.set(key, item);
  run.hold(64 + dict.entries.size * 100);
  return dict;
}

const toItems = function* ({ run, given: [value] }: Call): Task<Value[]> {
  // A container that has no room for the numbers runs out of memory before it reaches our limit.
  if (value instanceof Range && value.length > MAX_ITEMS) run.hold(value.length * 40);
  const items = value === undefined ? [] : yield* itemsOf(run, value);
  run.hold(56 + items.length * 8);
  return items;
};

const makers: Readonly<Record<string, Maker>> = {
  bool: ({ run, given: [value = false] }) => truthOf(run, value),
  bytearray: (call) => toByteValue(call, true),
  bytes: (call) => toByteValue(call, false),
  dict: toDict,
  float: toFloat,
  *frozenset(call) {
    const items = yield* toItems(call);
    return callCarefully(() => new PySet(items, true));
  },
  int: toInt,
  list: toItems,
  *set(call) {
    const items = yield* toItems(call);
    return callCarefully(() => new PySet(items));
  },
  slice: ({ given }) => new Slice(given.length === 1 ? [null, ...given] : given),
  str: ({ run, given: [value = ''], given }) =>
    value instanceof PyBytes && given.length > 1 ? decode(value) : textOf(run, value),
  *tuple(call) {
    return new Tuple(yield* toItems(call));
  },
};

export function types(run: Interpreter): Map<string, Value> {
  const all = new Map<string, Value>();
  for (const [name, make] of Object.entries(makers)) {
    const maker = new Builtin(name, (given, named) => make({ run, given: given.slice(1), named }));
    all.set(name, new PyClass(name, [objectClass], new Map<string, Value>([['__new__', maker]])));
  }
  const typeOf = new Builtin('type', ([, value = null]) =>
    value instanceof Instance
      ? value.type
      : (run.builtins.get(typeName(value)) ?? new PyClass(typeName(value), [objectClass])),
  );
  all.set('type', new PyClass('type', [objectClass], new Map<string, Value>([['__new__', typeOf]])));
  return all;
}
