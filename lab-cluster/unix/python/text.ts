// The texts of Python values, as `repr` and `str` write them.
import { toText } from '../bytes.ts';
import { exceptions, typeName } from './errors.ts';
import {
  Builtin,
  Dict,
  Instance,
  Method,
  Module,
  PyBytes,
  PyClass,
  PyFunction,
  type PyObject,
  PySet,
  Range,
  Slice,
  Tuple,
  type Value,
  plain,
} from './values.ts';

/** What operations on values need of the interpreter. */
export interface Runtime {
  /** Calls a function that must not wait, such as `__str__`. */
  callNow(callee: Value, given: readonly Value[]): Value;
  /** What `id` returns. */
  identity(value: PyObject): number;
  /** Says that a new value takes memory. */
  hold(bytes: number): void;
  /**
   * Call this before you create a collection, or go through one in a single step. It ends the program if that is too
   * large.
   */
  checkItems(count: number): void;
}

const MAX_DEPTH = 50;

/** Calls a special method of an object, such as `__len__`. Undefined: it has none. */
export function special(run: Runtime, value: Value, name: string, ...given: readonly Value[]): Value | undefined {
  if (!(value instanceof Instance)) return undefined;
  const method = value.type.find(name);
  return method === undefined ? undefined : run.callNow(method, [value, ...given]);
}

export function textOf(run: Runtime, value: Value): string {
  if (typeof value === 'string') return value;
  if (!(value instanceof Instance)) return repr(run, value);
  const own = special(run, value, '__str__');
  if (own !== undefined) return plain(own);
  return isException(value) && value.type.find('__repr__') === undefined ? exceptionText(run, value) : repr(run, value);
}

export function isException(value: Value): value is Instance {
  return value instanceof Instance && value.type.isA(exceptions.get('BaseException') as PyClass);
}

function exceptionText(run: Runtime, value: Instance): string {
  const given = value.attributes.get('args');
  const items = given instanceof Tuple ? given.items : [];
  const [first, second] = items;
  if (first === undefined) return '';
  const isSystemError = value.type.isA(exceptions.get('OSError') as PyClass) && second !== undefined;
  if (isSystemError) {
    const path = value.attributes.get('filename') ?? null;
    return `[Errno ${repr(run, first)}] ${textOf(run, second)}${path === null ? '' : `: ${repr(run, path)}`}`;
  }
  if (items.length > 1) return repr(run, new Tuple(items));
  return value.type.name === 'KeyError' ? repr(run, first) : textOf(run, first);
}

export function repr(run: Runtime, value: Value, depth = 0): string {
  if (value === null) return 'None';
  if (typeof value === 'string') return quoted(value);
  if (typeof value === 'boolean') return value ? 'True' : 'False';
  if (typeof value === 'bigint') return String(value);
  if (typeof value === 'number') return floatText(value);
  if (depth > MAX_DEPTH) return '...';
  const items = (values: Iterable<Value>): string => [...values].map((item) => repr(run, item, depth + 1)).join(', ');
  if (Array.isArray(value)) return `[${items(value)}]`;
  if (value instanceof Tuple) return value.items.length === 1 ? `(${items(value.items)},)` : `(${items(value.items)})`;
  if (value instanceof Dict) {
    const entries = value.isCounter ? value.mostCommon : [...value.entries.values()];
    const pairs = entries.map((entry) => `${repr(run, entry.key, depth + 1)}: ${repr(run, entry.value, depth + 1)}`);
    const text = `{${pairs.join(', ')}}`;
    return value.isCounter ? `Counter(${pairs.length === 0 ? '' : text})` : text;
  }
  if (value instanceof PySet) {
    const inner = value.items.size === 0 ? '' : `{${items(value.items.values())}}`;
    return value.isFrozen ? `frozenset(${inner})` : inner === '' ? 'set()' : inner;
  }
  if (value instanceof PyBytes) run.checkItems(value.data.length);
  if (value instanceof PyBytes)
    return value.isMutable ? `bytearray(b${quoted(value.data, true)})` : `b${quoted(value.data, true)}`;
  return reprOfObject(run, value);
}

function reprOfObject(run: Runtime, value: PyObject): string {
  const address = (): string => `0x7f${run.identity(value).toString(16).padStart(10, '0')}`;
  if (value instanceof Instance) {
    const own = special(run, value, '__repr__');
    if (own !== undefined) return plain(own);
    const given = value.attributes.get('args');
    if (!(given instanceof Tuple && isException(value))) return `<${qualified(value.type)} object at ${address()}>`;
    return `${value.type.name}(${given.items.map((item) => repr(run, item)).join(', ')})`;
  }
  if (value instanceof PyClass) return `<class '${qualified(value)}'>`;
  if (value instanceof PyFunction) return `<function ${value.qualifiedName} at ${address()}>`;
  if (value instanceof Builtin) return `<built-in function ${value.name}>`;
  if (value instanceof Method) return `<bound method ${repr(run, value.function)} of ${repr(run, value.self)}>`;
  if (value instanceof Module) return `<module '${value.name}'>`;
  if (value instanceof Range)
    return `range(${value.start}, ${value.stop}${value.step === 1n ? '' : `, ${value.step}`})`;
  if (value instanceof Slice) return `slice(${value.parts.map((part) => repr(run, part)).join(', ')})`;
  return `<${typeName(value)} object at ${address()}>`;
}

export function qualified({ module, name }: PyClass): string {
  return module === 'builtins' ? name : `${module}.${name}`;
}

/** The shortest text that gives the same number. */
export function floatText(value: number): string {
  if (!Number.isFinite(value)) return Number.isNaN(value) ? 'nan' : value > 0 ? 'inf' : '-inf';
  if (Object.is(value, -0)) return '-0.0';
  const size = Math.abs(value);
  if (size !== 0 && (size < 1e-4 || size >= 1e16)) return exponentText(value.toExponential());
  const text = String(value);
  return text.includes('.') ? text : `${text}.0`;
}

/** An exponent has at least two digits. */
export function exponentText(text: string): string {
  return text.replace(/e([-+])(\d)$/, 'e$10$2');
}

const ESCAPED: Readonly<Record<string, string>> = { '\n': '\\n', '\r': '\\r', '\t': '\\t', '\\': '\\\\' };

function quoted(text: string, isBytes = false): string {
  const quote = text.includes("'") && !text.includes('"') ? '"' : "'";
  const pattern = isBytes ? /[\\\x00-\x1f\x7f-\xff'"]/g : /[\\\x00-\x1f\x7f-\xa0\xad'"]/g;
  const inner = text.replace(pattern, (character) => {
    if (character === "'" || character === '"') return character === quote ? `\\${character}` : character;
    return ESCAPED[character] ?? `\\x${character.charCodeAt(0).toString(16).padStart(2, '0')}`;
  });
  return `${quote}${inner}${quote}`;
}

export function decode(bytes: PyBytes): string {
  return toText(bytes.data);
}
