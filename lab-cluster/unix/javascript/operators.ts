// The operators of JavaScript.
import { className, isError } from './inspect.ts';
import { getProperty, keyOf } from './properties.ts';
import type { Realm } from './realm.ts';
import { JsArray, JsBuffer, JsDate, JsFunction, JsObject, JsPattern, NotSimulated, type Value } from './values.ts';
import { bitsOf, isHugeProduct, MAX_NUMBER_BITS, isHugeShift } from '../size-limits.ts';

type Primitive = Exclude<Value, JsObject>;

function toPrimitive(realm: Realm, value: Value, wantsText = false): Primitive {
  if (!(value instanceof JsObject)) return value;
  if (value instanceof JsDate)
    return wantsText
      ? new Date(value.ms)
          .toUTCString()
          .replace(/, (\d+) (\w+) (\d+)/, ' $2 $1 $3')
          .replace('GMT', 'GMT+0000 (Coordinated Universal Time)')
      : value.ms;
  for (const name of wantsText ? ['toString', 'valueOf'] : ['valueOf', 'toString']) {
    const method = getProperty(realm, value, name);
    const made = method instanceof JsFunction ? realm.callNow(method, value, []) : undefined;
    if (made !== undefined && !(made instanceof JsObject)) return made;
  }
  return defaultText(realm, value);
}

function defaultText(realm: Realm, value: JsObject): string {
  if (value instanceof JsArray)
    return value.items.map((item) => (item === undefined || item === null ? '' : toText(realm, item))).join(',');
  if (value instanceof JsBuffer) return value.bytes;
  if (value instanceof JsPattern) return String(value.pattern);
  if (value instanceof JsFunction) return `function ${value.name}() { [native code] }`;
  if (isError(value)) return `${className(value)}: ${toText(realm, value.properties.get('message'))}`;
  return '[object Object]';
}

export function toText(realm: Realm, value: Value): string {
  return String(toPrimitive(realm, value, true));
}

export function toNumber(realm: Realm, value: Value): number {
  return Number(toPrimitive(realm, value));
}

export function isTrue(value: Value): boolean {
  return value instanceof JsObject || Boolean(value);
}

export function typeOf(value: Value): string {
  if (value instanceof JsObject) return value instanceof JsFunction ? 'function' : 'object';
  return value === null ? 'object' : typeof value;
}

function isLooselyEqual(realm: Realm, left: Value, right: Value): boolean {
  if (left instanceof JsObject && right instanceof JsObject) return left === right;
  const isNothing = (value: Value): boolean => value === undefined || value === null;
  if (isNothing(left) || isNothing(right)) return isNothing(left) && isNothing(right);
  const [a, b] = [toPrimitive(realm, left), toPrimitive(realm, right)];
  return typeof a === typeof b ? a === b : Number(a) === Number(b);
}

function isInstance(realm: Realm, value: Value, type: Value): boolean {
  if (!(type instanceof JsFunction)) throw realm.error('TypeError', "Right-hand side of 'instanceof' is not callable");
  const wanted = type.properties.get('prototype');
  for (let from = value instanceof JsObject ? value.prototype : undefined; from !== undefined; from = from.prototype)
    if (from === wanted) return true;
  return false;
}

export function binary(realm: Realm, operator: string, left: Value, right: Value): Value {
  switch (operator) {
    case '===':
      return left === right;
    case '!==':
      return left !== right;
    case '==':
      return isLooselyEqual(realm, left, right);
    case '!=':
      return !isLooselyEqual(realm, left, right);
    case 'instanceof':
      return isInstance(realm, left, right);
    case 'in':
      return (
        right instanceof JsObject &&
        (getProperty(realm, right, keyOf(left)) !== undefined || right.properties.has(keyOf(left)))
      );
    default:
      return ofPrimitives(realm, operator, toPrimitive(realm, left), toPrimitive(realm, right));
  }
}

function ofPrimitives(realm: Realm, operator: string, left: Primitive, right: Primitive): Value {
  if (operator === '+' && (typeof left === 'string' || typeof right === 'string')) {
    const text = `${left}${right}`;
    realm.hold(text.length);
    return text;
  }
  if (typeof left === 'bigint' && typeof right === 'bigint') return ofBigInts(realm, operator, left, right);
  if ((typeof left === 'bigint') !== (typeof right === 'bigint') && !/^[<>]/.test(operator))
    throw realm.error('TypeError', 'Cannot mix BigInt and other types, use explicit conversions');
  if (typeof left === 'string' && typeof right === 'string') {
    const order = { '<': left < right, '>': left > right, '<=': left <= right, '>=': left >= right }[operator];
    if (order !== undefined) return order;
  }
  const [a, b] = [Number(left), Number(right)];
  const act = Object.hasOwn(NUMBERS, operator) ? NUMBERS[operator] : undefined;
  return act?.(a, b);
}

const NUMBERS: Readonly<Record<string, (a: number, b: number) => number | boolean>> = {
  '+': (a, b) => a + b,
  '-': (a, b) => a - b,
  '*': (a, b) => a * b,
  '/': (a, b) => a / b,
  '%': (a, b) => a % b,
  '**': (a, b) => a ** b,
  '&': (a, b) => a & b,
  '|': (a, b) => a | b,
  '^': (a, b) => a ^ b,
  '<<': (a, b) => a << b,
  '>>': (a, b) => a >> b,
  '>>>': (a, b) => a >>> b,
  '<': (a, b) => a < b,
  '>': (a, b) => a > b,
  '<=': (a, b) => a <= b,
  '>=': (a, b) => a >= b,
};

const MAX_BITS = 100_000n;

function isHugeResult(operator: string, a: bigint, b: bigint): boolean {
  if (operator === '*') return isHugeProduct(a, b);
  if (operator === '<<') return isHugeShift(a, b);
  if (operator === '>>') return isHugeShift(a, -b);
  return operator === '**' && b * BigInt(bitsOf(a)) > MAX_NUMBER_BITS;
}

function ofBigInts(realm: Realm, operator: string, a: bigint, b: bigint): Value {
  if (b === 0n && (operator === '/' || operator === '%')) throw realm.error('RangeError', 'Division by zero');
  if ((operator === '**' || operator === '<<') && b > MAX_BITS)
    throw realm.error('RangeError', 'Maximum BigInt size exceeded');
  if (isHugeResult(operator, a, b)) throw new NotSimulated('numbers with more than a million bits');
  const results: Readonly<Record<string, () => Value>> = {
    '+': () => a + b,
    '-': () => a - b,
    '*': () => a * b,
    '/': () => a / b,
    '%': () => a % b,
    '**': () => a ** b,
    '<<': () => a << b,
    '>>': () => a >> b,
    '<': () => a < b,
    '>': () => a > b,
    '<=': () => a <= b,
    '>=': () => a >= b,
  };
  return results[operator]?.();
}
