// The modules json, random, math and base64.
import type { Task } from '../../../base/sim/sim.ts';
import { base64OfLatin, latinOfBase64 } from '../../../base/text/base64.ts';
import { toText } from '../../bytes.ts';
import { createException, exceptions, NotSimulated, PyError, raise, typeName } from '../errors.ts';
import type { Interpreter } from '../interpreter.ts';
import { itemsOf } from '../iteration.ts';
import { argument, type Call, numberArgument } from '../methods/methods.ts';
import { defineModule, type Functions } from '../native.ts';
import { truthOf } from '../operators.ts';
import { floatText } from '../text.ts';
import { Dict, type Module, PyBytes, PyClass, Tuple, type Value, plain } from '../values.ts';
import { replaceItems } from '../methods/list.ts';
import { MAX_BASE64_BYTES } from '../../size-limits.ts';

interface Style {
  readonly indent: string;
  readonly comma: string;
  readonly colon: string;
  readonly isSorted: boolean;
  readonly isAscii: boolean;
  readonly allowsNan: boolean;
  readonly standard: Value;
}

function quote(text: string, isAscii: boolean): string {
  const quoted = JSON.stringify(text);
  return isAscii
    ? quoted.replace(/[\x7f-\uffff]/g, (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`)
    : quoted;
}

function write(run: Interpreter, value: Value, style: Style, level: string): string {
  if (typeof value === 'string') return quote(value, style.isAscii);
  if (value === null || typeof value === 'boolean' || typeof value === 'bigint') return String(value);
  if (typeof value === 'number' && !Number.isFinite(value) && !style.allowsNan)
    raise('ValueError', 'Out of range float values are not JSON compliant');
  if (typeof value === 'number')
    return Number.isFinite(value)
      ? floatText(value)
      : ({ nan: 'NaN', inf: 'Infinity', '-inf': '-Infinity' }[floatText(value)] ?? 'NaN');
  const inner = level + style.indent;
  const block = (parts: readonly string[], open: string, close: string): string => {
    if (parts.length === 0) return open + close;
    return style.indent === ''
      ? `${open}${parts.join(style.comma)}${close}`
      : `${open}${inner}${parts.join(style.comma.trimEnd() + inner)}${level}${close}`;
  };
  const items = Array.isArray(value) ? value : value instanceof Tuple ? value.items : undefined;
  if (items !== undefined)
    return block(
      items.map((item) => write(run, item, style, inner)),
      '[',
      ']',
    );
  if (value instanceof Dict) {
    const pairs = [...value.entries.values()].map(({ key, value: item }): [string, Value] => {
      const isPlain = key === null || ['string', 'boolean', 'bigint', 'number'].includes(typeof key);
      if (!isPlain) return raise('TypeError', `keys must be str, int, float, bool or None, not ${typeName(key)}`);
      return [typeof key === 'string' ? key : write(run, key, style, ''), item];
    });
    if (style.isSorted) pairs.sort(([a], [b]) => (a < b ? -1 : a > b ? 1 : 0));
    return block(
      pairs.map(([key, item]) => `${quote(key, style.isAscii)}${style.colon}${write(run, item, style, inner)}`),
      '{',
      '}',
    );
  }
  if (style.standard !== null) return write(run, run.callNow(style.standard, [value]), style, level);
  return raise('TypeError', `Object of type ${typeName(value)} is not JSON serializable`);
}

function dumps({ run, given, named }: Call): string {
  const indent = named.get('indent') ?? null;
  const separators = named.get('separators');
  const [comma, colon] = separators instanceof Tuple ? separators.items.map(String) : [', ', ': '];
  const text = write(
    run,
    given[0] ?? null,
    {
      indent: indent === null ? '' : typeof indent === 'string' ? indent : ' '.repeat(Number(indent)),
      comma: comma ?? ', ',
      colon: colon ?? ': ',
      isSorted: truthOf(run, named.get('sort_keys') ?? false),
      isAscii: truthOf(run, named.get('ensure_ascii') ?? true),
      allowsNan: truthOf(run, named.get('allow_nan') ?? true),
      standard: named.get('default') ?? null,
    },
    indent === null ? '' : '\n',
  );
  run.hold(text.length);
  return text;
}

const decodeError = new PyClass(
  'JSONDecodeError',
  [exceptions.get('ValueError') as PyClass],
  new Map(),
  'json.decoder',
);

/** JavaScript's parser loses the difference between 1 and 1.0, so numbers are marked first. */
function loads(text: string): Value {
  const marked = text.replace(/"(?:[^"\\]|\\.)*"|-?\d+(?:\.\d+)?(?:[eE][-+]?\d+)?/g, (token) =>
    token.startsWith('"') ? token : `{"\\u0000":"${token}"}`,
  );
  try {
    return fromJson(JSON.parse(marked));
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    const at = failureOf(text);
    const lines = text.slice(0, at).split('\n');
    const place = `line ${lines.length} column ${(lines.at(-1) ?? '').length + 1} (char ${at})`;
    throw new PyError(createException(decodeError, `${messageAt(text, at)}: ${place}`));
  }
}

function messageAt(text: string, at: number): string {
  const before = text.slice(0, at).trimEnd();
  if (/[{,]$/.test(before) && !/^["}]/.test(text.slice(at)))
    return before.endsWith('{') || /[^\]]*\{[^}]*,$/.test(before)
      ? 'Expecting property name enclosed in double quotes'
      : 'Expecting value';
  return before !== '' && !/[[:,]$/.test(before) ? "Expecting ',' delimiter" : 'Expecting value';
}

/** Where the text stops to be JSON. */
function failureOf(text: string): number {
  const valid = /\s*(?:[{}[\],:]|"(?:[^"\\\n]|\\.)*"|-?\d+(?:\.\d+)?(?:[eE][-+]?\d+)?|true|false|null)/y;
  let at = 0;
  for (valid.lastIndex = 0; valid.test(text);) at = valid.lastIndex;
  return at + (/^\s*/.exec(text.slice(at))?.[0].length ?? 0);
}

function fromJson(value: unknown): Value {
  if (Array.isArray(value)) return value.map(fromJson);
  if (typeof value !== 'object' || value === null) return value as string | boolean | null;
  const entries = Object.entries(value);
  const [first] = entries;
  if (first?.[0] === '\0') return /[.eE]/.test(String(first[1])) ? Number(first[1]) : BigInt(String(first[1]));
  return new Dict(entries.map(([key, item]) => [key, fromJson(item)]));
}

function* readInput(call: Call): Task<string> {
  const file = call.given[0] ?? null;
  const method = call.run.builtins.get('getattr') ?? null;
  const read = yield* call.run.call(method, [file, 'read']);
  const text = yield* call.run.call(read, []);
  return text instanceof PyBytes ? toText(text.data) : plain(text);
}

export function jsonModule(run: Interpreter): Module {
  return defineModule(
    run,
    'json',
    {
      *dump(call) {
        const [, file = null] = call.given;
        const write = yield* run.call(run.builtins.get('getattr') ?? null, [file, 'write']);
        return yield* run.call(write, [dumps(call)]);
      },
      dumps,
      *load(call) {
        return loads(yield* readInput(call));
      },
      loads: ({ given: [text = null] }) =>
        typeof text === 'string'
          ? loads(text)
          : text instanceof PyBytes
            ? loads(toText(text.data))
            : raise('TypeError', `the JSON object must be str, bytes or bytearray, not ${typeName(text)}`),
    },
    { JSONDecodeError: decodeError },
  );
}

const LONG_LIST = 10_000;

export function randomModule(run: Interpreter): Module {
  const below = (count: number): number => run.process.system.rng.below(count);
  const fraction = (): number => below(2 ** 30) / 2 ** 30;
  const pick = (items: readonly Value[]): Value =>
    items.length === 0
      ? raise('IndexError', 'Cannot choose from an empty sequence')
      : (items[below(items.length)] ?? null);
  const shuffled = (items: readonly Value[]): Value[] => {
    const left = [...items];
    // Taking an item out of the middle is slow in a long list, so the last item fills the gap there.
    const fillsGaps = items.length > LONG_LIST;
    return items.map(() => {
      const at = below(left.length);
      const item = left[at] ?? null;
      if (fillsGaps) left[at] = left.at(-1) ?? null;
      left.splice(fillsGaps ? -1 : at, 1);
      return item;
    });
  };
  return defineModule(run, 'random', {
    *choice(call) {
      return pick(yield* itemsOf(run, call.given[0] ?? null));
    },
    *choices(call) {
      const items = yield* itemsOf(run, call.given[0] ?? null);
      const length = numberArgument(call, 9, 'k', 1);
      run.checkItems(length);
      return Array.from({ length }, () => pick(items));
    },
    gauss: (call) =>
      numberArgument(call, 0, 'mu', 0) +
      numberArgument(call, 1, 'sigma', 1) *
        Math.sqrt(-2 * Math.log(1 - fraction())) *
        Math.cos(2 * Math.PI * fraction()),
    randint: (call) =>
      BigInt(numberArgument(call, 0, 'a') + below(numberArgument(call, 1, 'b') - numberArgument(call, 0, 'a') + 1)),
    random: fraction,
    randrange: (call) =>
      call.given.length < 2
        ? BigInt(below(numberArgument(call, 0, 'stop')))
        : BigInt(
            numberArgument(call, 0, 'start') +
              below(numberArgument(call, 1, 'stop') - numberArgument(call, 0, 'start')),
          ),
    *sample(call) {
      return shuffled(yield* itemsOf(run, call.given[0] ?? null)).slice(0, numberArgument(call, 1, 'k'));
    },
    // Simplified: the numbers follow from the seed of the cluster only.
    seed(call) {
      argument(call, 0, 'a');
      return null;
    },
    shuffle({ given: [list = null] }) {
      if (Array.isArray(list)) replaceItems(list, shuffled(list));
      return null;
    },
    uniform: (call) =>
      numberArgument(call, 0, 'a') + fraction() * (numberArgument(call, 1, 'b') - numberArgument(call, 0, 'a')),
  });
}

const MAX_FACTORIAL = 5000;
const REAL = ['acos', 'asin', 'atan', 'atan2', 'cos', 'exp', 'log10', 'log2', 'sin', 'sqrt', 'tan', 'hypot'] as const;

export function mathModule(run: Interpreter): Module {
  const real = REAL.map((name): [string, Functions[string]] => [
    name,
    ({ given }) => {
      const result = (Math[name] as (...values: number[]) => number)(...given.map(Number));
      return Number.isNaN(result) ? raise('ValueError', 'math domain error') : result;
    },
  ]);
  return defineModule(
    run,
    'math',
    {
      ...Object.fromEntries(real),
      ceil: (call) => BigInt(Math.ceil(numberArgument(call, 0, 'x'))),
      factorial(call) {
        const last = numberArgument(call, 0, 'x');
        if (last > MAX_FACTORIAL) throw new NotSimulated(`factorials of numbers above ${MAX_FACTORIAL}`);
        let result = 1n;
        for (let i = 2n; i <= BigInt(Math.min(MAX_FACTORIAL, last)); i++) result *= i;
        return result;
      },
      floor: (call) => BigInt(Math.floor(numberArgument(call, 0, 'x'))),
      gcd({ given: [a = 0n, b = 0n] }) {
        let [left, right] = [BigInt(Number(a)), BigInt(Number(b))];
        while (right !== 0n) [left, right] = [right, left % right];
        return left;
      },
      isqrt: (call) => BigInt(Math.floor(Math.sqrt(numberArgument(call, 0, 'n')))),
      log: (call) =>
        Math.log(numberArgument(call, 0, 'x')) /
        (argument(call, 1, 'base') === undefined ? 1 : Math.log(numberArgument(call, 1, 'base'))),
    },
    { pi: Math.PI, e: Math.E, inf: Infinity, nan: Number.NaN },
  );
}

export function base64Module(run: Interpreter): Module {
  const checked = (input: string): string => {
    if (input.length > MAX_BASE64_BYTES) throw new NotSimulated('Base64 for more than 32 MiB at once');
    return input;
  };
  return defineModule(run, 'base64', {
    b64decode: ({ given: [text = null] }) =>
      new PyBytes(latinOfBase64(checked(text instanceof PyBytes ? text.data : plain(text)))),
    b64encode: ({ given: [data = null] }) =>
      data instanceof PyBytes
        ? new PyBytes(base64OfLatin(checked(data.data)))
        : raise('TypeError', `a bytes-like object is required, not '${typeName(data)}'`),
  });
}
