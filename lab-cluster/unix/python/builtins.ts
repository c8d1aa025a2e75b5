// The built-in functions of Python.
import type { Task } from '../../base/sim/sim.ts';
import { findAttribute, getAttribute, setAttribute, Wrapped } from './attributes.ts';
import { types } from './builtin-types.ts';
import { createException, exceptions, NotSimulated, objectClass, PyError, raise, typeName } from './errors.ts';
import { ellipsis } from './evaluate.ts';
import { FileObject, openFile } from './file-object.ts';
import { formatValue } from './format.ts';
import type { Interpreter } from './interpreter.ts';
import { advance, iterate, itemsOf, over } from './iteration.ts';
import { sortBy } from './methods/list.ts';
import { argument, type Call, numberArgument, textArgument } from './methods/methods.ts';
import { defineFunctions, type Functions } from './native.ts';
import { binary, lengthOf, orderOf, truthOf } from './operators.ts';
import { repr, special, textOf } from './text.ts';
import {
  Builtin,
  Dict,
  END,
  Instance,
  keyOf,
  Method,
  Module,
  PyClass,
  PyFunction,
  PyIterator,
  Range,
  Tuple,
  type Value,
  plain,
} from './values.ts';
import { bitsOf } from '../size-limits.ts';

const MAX_MODULUS_BITS = 65_536;

const first = ({ given }: Call): Value => given[0] ?? null;

export function addBuiltins(run: Interpreter): void {
  for (const [name, value] of [...types(run), ...exceptions, ...defineFunctions(run, functions)])
    run.builtins.set(name, value);
  run.builtins.set('object', objectClass);
  run.builtins.set('Ellipsis', ellipsis);
  run.builtins.set('NotImplemented', new Instance(new PyClass('NotImplementedType', [])));
  run.builtins.set('IOError', exceptions.get('OSError') ?? null);
  run.builtins.set('__debug__', true);
  exceptions.get('BaseException')?.attributes.set(
    '__init__',
    new Builtin('__init__', ([self = null, ...given]) => {
      if (self instanceof Instance) self.attributes.set('args', new Tuple(given));
      return null;
    }),
  );
}

function* print({ run, given, named }: Call): Task<Value> {
  const texts = given.map((value) => textOf(run, value));
  const text = texts.join(textOf(run, named.get('sep') ?? ' ')) + textOf(run, named.get('end') ?? '\n');
  yield* run.work(1 + (text.length >> 14));
  const file = named.get('file');
  const isFlushed = truthOf(run, named.get('flush') ?? false);
  if (file instanceof FileObject) {
    yield* file.write(run, text);
    if (isFlushed) yield* file.flush();
  } else if (file instanceof Instance) yield* run.call(getAttribute(run, file, 'write'), [text]);
  else {
    yield* run.write(text);
    if (isFlushed) yield* run.flush();
  }
  return null;
}

/** `sign`: 1 for `max`, -1 for `min`. */
function* extreme(call: Call, sign: number, name: string): Task<Value> {
  const { run, given, named } = call;
  const items = given.length === 1 ? yield* itemsOf(run, first(call)) : given;
  const key = named.get('key') ?? null;
  let best: Value | undefined;
  let bestKey: Value = null;
  for (const item of items) {
    const own = key === null ? item : yield* run.call(key, [item]);
    const order = best === undefined ? sign : orderOf(run, own, bestKey);
    if (order === undefined)
      raise(
        'TypeError',
        `'${sign > 0 ? '>' : '<'}' not supported between instances of '${typeName(own)}' and '${typeName(bestKey)}'`,
      );
    if (order * sign <= 0) continue;
    best = item;
    bestKey = own;
  }
  yield* run.work(1 + (items.length >> 4));
  const standard = named.get('default');
  if (best !== undefined) return best;
  return standard === undefined ? raise('ValueError', `${name}() iterable argument is empty`) : standard;
}

/** Whether a value is of a type, or of one in a tuple. */
function isOfType(run: Interpreter, value: Value, type: Value): boolean {
  if (type instanceof Tuple) return type.items.some((each) => isOfType(run, value, each));
  if (!(type instanceof PyClass))
    return raise('TypeError', 'isinstance() arg 2 must be a type, a tuple of types, or a union');
  const own = value instanceof Instance ? value.type : run.builtins.get(typeName(value));
  return (
    type === objectClass ||
    (own instanceof PyClass && own.isA(type)) ||
    (typeof value === 'boolean' && type.name === 'int')
  );
}

function lazily(
  call: Call,
  type: string,
  next: (given: readonly Value[], index: number) => Task<Value | undefined>,
): PyIterator {
  const isStrict = type === 'zip' && call.named.get('strict') === true;
  const iterators = call.given.map((value) => iterate(call.run, value));
  let index = 0;
  return new PyIterator(type, function* () {
    for (;;) {
      const steps: Value[] = [];
      for (const iterator of iterators) {
        const step = yield* advance(iterator);
        if (step === END && isStrict) yield* checkEqualLengths(iterators, steps.length);
        if (step === END) return END;
        steps.push(step);
      }
      yield* call.run.work();
      const made = yield* next(steps, index++);
      if (made !== undefined) return made;
    }
  });
}

/** `ended`: the position of the first iterator that has ended. */
function* checkEqualLengths(iterators: readonly PyIterator[], ended: number): Task<void> {
  const fail = (at: number, length: string): never =>
    raise('ValueError', `zip() argument ${at + 1} is ${length} than ${at === 1 ? 'argument 1' : `arguments 1-${at}`}`);
  if (ended > 0) fail(ended, 'shorter');
  for (const [at, iterator] of iterators.entries())
    if (at > 0 && (yield* advance(iterator)) !== END) fail(at, 'longer');
}

function round(call: Call): Value {
  const value = first(call);
  const digits = argument(call, 1, 'ndigits') ?? null;
  if (typeof value === 'bigint') return value;
  const number = numberArgument(call, 0, 'number');
  if (digits !== null) return Number(number.toFixed(Math.max(0, Number(digits))));
  const whole = Math.round(number);
  return BigInt(Math.abs(number % 1) === 0.5 && whole % 2 !== 0 ? whole - 1 : whole);
}

const inBase = (prefix: string, base: number) => (call: Call) => {
  const value = first(call);
  if (typeof value !== 'bigint')
    return raise('TypeError', `'${typeName(value)}' object cannot be interpreted as an integer`);
  return `${value < 0n ? '-' : ''}${prefix}${(value < 0n ? -value : value).toString(base)}`;
};

const leave = ({ given }: Call): never => {
  throw new PyError(createException('SystemExit', ...given));
};

const functions: Functions = {
  abs(call) {
    const value = first(call);
    if (typeof value === 'boolean') return BigInt(value);
    return typeof value === 'bigint'
      ? value < 0n
        ? -value
        : value
      : (special(call.run, value, '__abs__') ?? Math.abs(numberArgument(call, 0, 'x')));
  },
  *all({ run, given }) {
    return (yield* itemsOf(run, given[0] ?? null)).every((item) => truthOf(run, item));
  },
  *any({ run, given }) {
    return (yield* itemsOf(run, given[0] ?? null)).some((item) => truthOf(run, item));
  },
  bin: inBase('0b', 2),
  callable: (call) => {
    const value = first(call);
    return (
      [Builtin, Method, PyClass, PyFunction].some((type) => value instanceof type) ||
      (value instanceof Instance && value.type.find('__call__') !== undefined)
    );
  },
  chr: (call) => String.fromCodePoint(numberArgument(call, 0, 'i')),
  classmethod: (call) => new Wrapped('class', first(call)),
  dir(call) {
    const value = first(call);
    const names =
      value instanceof Module || value instanceof Instance || value instanceof PyClass
        ? [...value.attributes.keys()]
        : [];
    return names.sort();
  },
  divmod: ({ run, given: [a = null, b = null] }) => new Tuple([binary(run, '//', a, b), binary(run, '%', a, b)]),
  enumerate(call) {
    const start = numberArgument(call, 1, 'start', 0);
    return lazily({ ...call, given: call.given.slice(0, 1) }, 'enumerate', function* (given, index) {
      return new Tuple([BigInt(start + index), ...given]);
    });
  },
  exit: leave,
  filter: (call) =>
    lazily({ ...call, given: call.given.slice(1) }, 'filter', function* (given) {
      const test = first(call);
      const item = given[0] ?? null;
      return truthOf(call.run, test === null ? item : yield* call.run.call(test, given)) ? item : undefined;
    }),
  format: (call) => formatValue(call.run, first(call), plain(call.given[1] ?? '')),
  getattr(call) {
    const name = textArgument(call, 1);
    const standard = call.given[2];
    return standard === undefined
      ? getAttribute(call.run, first(call), name)
      : (findAttribute(call.run, first(call), name) ?? standard);
  },
  hasattr: (call) => findAttribute(call.run, first(call), textArgument(call, 1)) !== undefined,
  hash(call) {
    const key = keyOf(first(call));
    let hash = 7;
    for (const character of typeof key === 'object' && key !== null
      ? String(call.run.identity(first(call) as Instance))
      : String(key))
      hash = Math.imul(hash ^ character.charCodeAt(0), 0x01000193);
    return typeof key === 'number' ? BigInt(Math.trunc(key)) : BigInt(hash);
  },
  hex: inBase('0x', 16),
  id(call) {
    const value = first(call);
    return BigInt(
      typeof value === 'object' && value !== null ? 0x7f0000000000 + call.run.identity(value) : 0x7f0000001000,
    );
  },
  *input({ run, given: [prompt = ''] }) {
    yield* run.write(textOf(run, prompt));
    yield* run.flush();
    const input = run.modules.get('sys')?.attributes.get('stdin');
    const line = input instanceof FileObject ? yield* input.readLine() : '';
    return line === '' ? raise('EOFError', 'EOF when reading a line') : plain(line).replace(/\n$/, '');
  },
  isinstance: ({ run, given: [value = null, type = null] }) => isOfType(run, value, type),
  issubclass: ({ given: [type = null, other = null] }) => {
    const others = other instanceof Tuple ? other.items : [other];
    return type instanceof PyClass && others.some((each) => each instanceof PyClass && type.isA(each));
  },
  iter: (call) => iterate(call.run, first(call)),
  len(call) {
    const value = first(call);
    const length = lengthOf(value);
    return length === undefined
      ? (special(call.run, value, '__len__') ?? raise('TypeError', `object of type '${typeName(value)}' has no len()`))
      : BigInt(length);
  },
  map: (call) =>
    lazily({ ...call, given: call.given.slice(1) }, 'map', function* (given) {
      return yield* call.run.call(first(call), given);
    }),
  max: (call) => extreme(call, 1, 'max'),
  min: (call) => extreme(call, -1, 'min'),
  *next({ given: [iterator = null, standard] }) {
    if (!(iterator instanceof PyIterator))
      return raise('TypeError', `'${typeName(iterator)}' object is not an iterator`);
    const step = yield* advance(iterator);
    if (step !== END) return step;
    if (standard !== undefined) return standard;
    throw new PyError(createException('StopIteration'));
  },
  oct: inBase('0o', 8),
  open: openFile,
  ord: (call) => BigInt(textArgument(call, 0).codePointAt(0) ?? 0),
  pow({ run, given: [base = null, exponent = null, modulus] }) {
    if (typeof modulus !== 'bigint') return binary(run, '**', base, exponent);
    if (bitsOf(modulus) > MAX_MODULUS_BITS) throw new NotSimulated(`a modulus of more than ${MAX_MODULUS_BITS} bits`);
    let [result, power, left] = [1n, BigInt(Number(base)) % modulus, BigInt(Number(exponent))];
    for (; left > 0n; left >>= 1n, power = (power * power) % modulus)
      if (left & 1n) result = (result * power) % modulus;
    return result;
  },
  print,
  property: (call) => new Wrapped('property', first(call)),
  quit: leave,
  range(call) {
    const numbers = call.given.map((value) =>
      typeof value === 'bigint'
        ? value
        : raise('TypeError', `'${typeName(value)}' object cannot be interpreted as an integer`),
    );
    const [start = 0n, stop = 0n, step = 1n] = numbers.length === 1 ? [0n, ...numbers] : numbers;
    return step === 0n ? raise('ValueError', 'range() arg 3 must not be zero') : new Range(start, stop, step);
  },
  repr: (call) => repr(call.run, first(call)),
  *reversed(call) {
    return over('reversed', (yield* itemsOf(call.run, first(call))).reverse());
  },
  round,
  setattr(call) {
    setAttribute(first(call), textArgument(call, 1), call.given[2] ?? null);
    return null;
  },
  *sorted(call) {
    return yield* sortBy(call, yield* itemsOf(call.run, first(call)));
  },
  staticmethod: (call) => new Wrapped('static', first(call)),
  *sum(call) {
    let total: Value = argument(call, 1, 'start') ?? 0n;
    const iterator = iterate(call.run, first(call));
    for (let step = yield* advance(iterator); step !== END; step = yield* advance(iterator)) {
      total = binary(call.run, '+', total, step);
      yield* call.run.work(0.1);
    }
    return total;
  },
  vars: (call) => new Dict(first(call) instanceof Instance ? (first(call) as Instance).attributes : []),
  zip: (call) =>
    lazily(call, 'zip', function* (given) {
      return new Tuple(given);
    }),
  eval: () => {
    throw new NotSimulated('eval');
  },
  exec: () => {
    throw new NotSimulated('exec');
  },
};
