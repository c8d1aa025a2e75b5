// The functions that every Go template has, except `and` and `or`, which evaluate only some arguments. Models
// text/template/funcs.go.
import { stringOfBytes } from '../../base/text/utf8.ts';
import { sprint, sprintf, sprintln, textOf } from './format.ts';
import { bytesOfString } from './strings.ts';
import { defineFunction, failCall, type TemplateFunctions } from './template-function.ts';
import {
  GoObject,
  type GoValue,
  integerOf,
  isList,
  isMap,
  isTrue,
  kindOf,
  typed,
  typeOf,
  underlyingOf,
} from './values.ts';

const HTML: Readonly<Record<string, string>> = {
  '\0': '\ufffd',
  '"': '&#34;',
  "'": '&#39;',
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
};

export const BUILTINS: TemplateFunctions = {
  not: defineFunction(['any'], (value) => !isTrue(value)),
  eq: defineFunction(['any', '...any'], (left, ...others) =>
    others.length === 0 ? failCall('missing argument for comparison') : others.some((right) => equals(left, right)),
  ),
  ne: defineFunction(['any', 'any'], (left, right) => !equals(left, right)),
  lt: defineFunction(['any', 'any'], isLess),
  le: defineFunction(['any', 'any'], (left, right) => isLess(left, right) || equals(left, right)),
  gt: defineFunction(['any', 'any'], (left, right) => !isLess(left, right) && !equals(left, right)),
  ge: defineFunction(['any', 'any'], (left, right) => !isLess(left, right)),
  len: defineFunction(['reflect.Value'], (value) =>
    value === undefined ? failCall('reflect: call of reflect.Value.Type on zero Value') : BigInt(lengthOf(value)),
  ),
  index: defineFunction(['any', '...any'], (whole, ...keys) =>
    whole === null ? failCall('index of untyped nil') : keys.reduce(indexed, whole),
  ),
  slice: defineFunction(['any', '...any'], sliced),
  call: defineFunction(['any', '...any'], (value) =>
    failCall(value === null ? 'call of nil' : `non-function of type ${typeOf(value)}`),
  ),
  print: defineFunction(['...any'], (...args) => sprint(args)),
  println: defineFunction(['...any'], (...args) => sprintln(args)),
  printf: defineFunction(['string', '...any'], (format, ...args) => sprintf(format, args)),
  html: defineFunction(['...any'], (...args) => printed(args).replace(/[\0"'&<>]/g, (sign) => HTML[sign] ?? sign)),
  js: defineFunction(['...any'], (...args) =>
    printed(args).replace(/[\\'"<>&=\0-\x1f]|[^\0-\x7f\p{L}\p{M}\p{N}\p{P}\p{S}]/gu, (sign) =>
      '\\\'"'.includes(sign) ? `\\${sign}` : `\\u${hex(sign, 4)}`,
    ),
  ),
  urlquery: defineFunction(['...any'], (...args) =>
    bytesOfString(printed(args)).replace(/[^\w.~-]/g, (byte) => (byte === ' ' ? '+' : `%${hex(byte, 2)}`)),
  ),
};

/** What a map gives for a key that it lacks. */
export function zeroOf(mapType: string | undefined): GoValue {
  return mapType === 'map[string]string' ? '' : null;
}

function printed(args: readonly GoValue[]): string {
  return sprint(args.map((arg) => arg ?? '<no value>'));
}

function hex(sign: string, digits: number): string {
  return (sign.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(digits, '0');
}

/** Undefined for a value that is no boolean, number or string. */
function basicOf(value: GoValue): string | boolean | number | bigint | undefined {
  const plain = underlyingOf(value);
  return typeof plain === 'object' ? integerOf(plain) : plain;
}

function equals(left: GoValue, right: GoValue): boolean {
  if (left === null || right === null) return left === right;
  const [first, second] = [basicOf(left), basicOf(right)];
  if (typeof first !== typeof second) failIncompatible(left, right);
  if (first !== undefined) return first === second;
  if (kindOf(left) !== kindOf(right))
    failCall(`non-comparable types ${sprintf('%s', [left])}: ${typeOf(left)}, ${typeOf(right)}: ${textOf(right)}`);
  if (!(underlyingOf(right) instanceof GoObject))
    failCall(`non-comparable type ${sprintf('%s', [right])}: ${typeOf(right)}`);
  return left === right || (kindOf(left) === 'struct' && textOf(left) === textOf(right));
}

function isLess(left: GoValue, right: GoValue): boolean {
  const [first, second] = [basicOf(left), basicOf(right)];
  if (first === undefined || second === undefined) return failCall('invalid type for comparison');
  if (typeof first !== typeof second) failIncompatible(left, right);
  return typeof first === 'boolean' ? failCall('invalid type for comparison') : first < second;
}

function failIncompatible(left: GoValue, right: GoValue): never {
  failCall(`incompatible types for comparison: ${typeOf(left)} and ${typeOf(right)}`);
}

function lengthOf(given: GoValue): number {
  const value = underlyingOf(given);
  if (typeof value === 'string') return bytesOfString(value).length;
  if (isList(value) || value instanceof Uint8Array) return value.length;
  if (isMap(value)) return value.size;
  return failCall(value === null ? 'len of nil pointer' : `len of type ${typeOf(value)}`);
}

function indexed(given: GoValue, key: GoValue): GoValue {
  const whole = underlyingOf(given);
  if (whole === null) failCall('index of nil pointer');
  if (isMap(whole)) {
    if (typeof key === 'string') return whole.get(key) ?? zeroOf(whole.goType);
    failCall(
      key === null ? 'value is nil; should be of type string' : `value has type ${typeOf(key)}; should be string`,
    );
  }
  if (!isList(whole) && typeof whole !== 'string' && !(whole instanceof Uint8Array))
    failCall(`can't index item of type ${typeOf(whole)}`);
  const at = indexOf(key, lengthOf(whole));
  if (at === lengthOf(whole)) failCall(`reflect: ${typeof whole === 'string' ? 'string' : 'slice'} index out of range`);
  return isList(whole)
    ? (whole[at] ?? null)
    : BigInt(typeof whole === 'string' ? bytesOfString(whole).charCodeAt(at) : (whole[at] ?? 0));
}

function sliced(given: GoValue, ...indexes: GoValue[]): GoValue {
  const whole = underlyingOf(given);
  if (whole === null) failCall('slice of untyped nil');
  if (indexes.length > 3) failCall(`too many slice indexes: ${indexes.length}`);
  if (!isList(whole) && typeof whole !== 'string') failCall(`can't slice item of type ${typeOf(whole)}`);
  if (typeof whole === 'string' && indexes.length === 3) failCall('cannot 3-index slice a string');
  const [start = 0, end = lengthOf(whole)] = indexes.map((index) => indexOf(index, lengthOf(whole)));
  if (start > end) failCall(`invalid slice index: ${start} > ${end}`);
  return isList(whole)
    ? typed(typeOf(whole), whole.slice(start, end))
    : stringOfBytes(bytesOfString(whole).slice(start, end));
}

function indexOf(key: GoValue, length: number): number {
  const index =
    integerOf(key) ?? failCall(`cannot index slice/array with ${key === null ? 'nil' : `type ${typeOf(key)}`}`);
  return index < 0 || index > length ? failCall(`index out of range: ${index}`) : Number(index);
}
