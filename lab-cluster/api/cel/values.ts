// The values of CEL, their types at run time, and their comparison. Models cel-go's common/types.

/** An error of an evaluation. It is a value, because `||` and `&&` can ignore the error of one side. */
export class CelError {
  readonly message: string;
  /** True if the cost limit is exceeded. Such an error always ends the evaluation. */
  readonly isFatal: boolean;

  constructor(message: string, isFatal: boolean = false) {
    this.message = message;
    this.isFatal = isFatal;
  }
}

export class CelUint {
  readonly value: bigint;

  constructor(value: bigint) {
    this.value = value;
  }
}

export class CelTimestamp {
  /** Nanoseconds since 1970. */
  readonly nanos: bigint;
  /** The zone in which it was written. Only its text depends on it. */
  readonly offsetMinutes: number;

  constructor(nanos: bigint, offsetMinutes: number = 0) {
    this.offsetMinutes = offsetMinutes;
    this.nanos = nanos;
  }
}

export class CelDuration {
  readonly nanos: bigint;

  constructor(nanos: bigint) {
    this.nanos = nanos;
  }
}

export class CelOptional {
  readonly value: Value | undefined;

  constructor(value: Value | undefined) {
    this.value = value;
  }
}

export const NONE: CelOptional = new CelOptional(undefined);

/** A type as a value, for example the result of `type(1)`. */
export class CelTypeValue {
  readonly name: string;

  constructor(name: string) {
    this.name = name;
  }
}

/** Values of libraries: quantities, addresses, authorizers. */
export abstract class CelObject {
  abstract readonly typeName: string;
  abstract equals(other: CelObject): boolean;

  /** The size for calculating costs. */
  get size(): number {
    return 1;
  }
}

export abstract class CelMap {
  abstract readonly size: number;
  abstract get(key: Value): Value | undefined;
  abstract keys(): readonly Value[];

  equals(other: CelMap): boolean {
    if (this.size !== other.size) return false;
    return this.keys().every((key) => {
      const [mine, theirs] = [this.get(key), other.get(key)];
      return mine !== undefined && theirs !== undefined && isEqual(mine, theirs);
    });
  }
}

/** What `==` and `+` do if their left list has no order. `equals` gets lists of the same length. */
export interface ListRules {
  equals(left: readonly Value[], right: readonly Value[]): boolean;
  add(left: readonly Value[], right: readonly Value[]): readonly Value[];
}

const listRules = new WeakMap<readonly Value[], ListRules>();

export function withRules(list: readonly Value[], rules: ListRules): readonly Value[] {
  listRules.set(list, rules);
  return list;
}

export function joinLists(left: readonly Value[], right: readonly Value[]): readonly Value[] {
  return listRules.get(left)?.add(left, right) ?? [...left, ...right];
}

export type Value =
  | bigint
  | number
  | string
  | boolean
  | null
  | Uint8Array
  | CelUint
  | CelTimestamp
  | CelDuration
  | CelOptional
  | CelTypeValue
  | CelObject
  | CelMap
  | CelError
  | readonly Value[];

/** A map that reads directly from a JSON object of a request. */
class JsonMap extends CelMap {
  readonly #object: Readonly<Record<string, unknown>>;

  constructor(object: Readonly<Record<string, unknown>>) {
    super();
    this.#object = object;
  }

  get size(): number {
    return this.keys().length;
  }

  get(key: Value): Value | undefined {
    if (typeof key !== 'string' || !Object.hasOwn(this.#object, key)) return undefined;
    const found = this.#object[key];
    return found === undefined ? undefined : fromJson(found);
  }

  keys(): readonly string[] {
    return Object.keys(this.#object).filter((key) => this.#object[key] !== undefined);
  }
}

/** A map that an expression creates. */
export class KeyedMap extends CelMap {
  readonly #entries = new Map<string, readonly [Value, Value]>();

  get size(): number {
    return this.#entries.size;
  }

  get(key: Value): Value | undefined {
    return this.#entries.get(keyText(key))?.[1];
  }

  keys(): readonly Value[] {
    return [...this.#entries.values()].map(([key]) => key);
  }

  /** Only the code that created the map may call this. */
  set(key: Value, value: Value): void {
    this.#entries.set(keyText(key), [key, value]);
  }

  /** Adds an entry. Returns false if the key exists. Only the code that created the map may call this. */
  add(key: Value, value: Value): boolean {
    const text = keyText(key);
    if (this.#entries.has(text)) return false;
    this.#entries.set(text, [key, value]);
    return true;
  }
}

/** The value of an object initialiser. */
export class CelStruct extends KeyedMap {
  readonly typeName: string;

  constructor(typeName: string) {
    super();
    this.typeName = typeName;
  }
}

/** A text that is the same for equal keys: 1, 1u and 1.0 are one key. */
function keyText(key: Value): string {
  if (typeof key === 'string') return `s${key}`;
  if (key instanceof CelUint) return `n${key.value}`;
  if (typeof key === 'number' || typeof key === 'bigint') return `n${key}`;
  return typeof key === 'boolean' ? `b${key}` : 'x';
}

/** Converts JSON to CEL values. Whole numbers become ints. */
export function fromJson(value: unknown): Value {
  if (typeof value === 'number') return Number.isInteger(value) ? BigInt(value) : value;
  if (typeof value === 'string' || typeof value === 'boolean') return value;
  if (Array.isArray(value)) return value.map(fromJson);
  if (typeof value !== 'object' || value === null) return null;
  return new JsonMap(value as Readonly<Record<string, unknown>>);
}

export function isList(value: Value): value is readonly Value[] {
  return Array.isArray(value);
}

/** The name of the value's type at run time. */
export function typeNameOf(value: Value): string {
  switch (typeof value) {
    case 'bigint':
      return 'int';
    case 'number':
      return 'double';
    case 'string':
      return 'string';
    case 'boolean':
      return 'bool';
    default:
  }
  if (value === null) return 'null_type';
  if (isList(value)) return 'list';
  if (value instanceof CelMap) return value instanceof CelStruct ? value.typeName : 'map';
  if (value instanceof Uint8Array) return 'bytes';
  if (value instanceof CelUint) return 'uint';
  if (value instanceof CelTimestamp) return 'google.protobuf.Timestamp';
  if (value instanceof CelDuration) return 'google.protobuf.Duration';
  if (value instanceof CelOptional) return 'optional_type';
  if (value instanceof CelTypeValue) return 'type';
  return value instanceof CelError ? 'error' : value.typeName;
}

/** The result of `size()`, which also determines costs. 1 for values without a size. */
export function sizeOf(value: Value): number {
  if (typeof value === 'string') return characterCount(value);
  if (value instanceof Uint8Array || isList(value)) return value.length;
  if (value instanceof CelMap || value instanceof CelObject) return value.size;
  if (value instanceof CelOptional && value.value !== undefined) return sizeOf(value.value);
  return 1;
}

/** Splits a text into characters, as Go counts runes. */
export function charactersOf(text: string): readonly string[] {
  return Array.from(text);
}

/** A key or an index, as error messages print it. */
export function keyName(key: Value): string {
  if (key instanceof CelUint) return key.value.toString();
  return typeof key === 'object' ? typeNameOf(key) : key.toString();
}

function characterCount(text: string): number {
  let count = text.length;
  for (let index = 0; index < text.length - 1; index++) {
    const code = text.charCodeAt(index);
    if (code >= 0xd800 && code < 0xdc00) count--;
  }
  return count;
}

/** The value as a number. Undefined for other types. */
function numberOf(value: Value): bigint | number | undefined {
  if (typeof value === 'bigint' || typeof value === 'number') return value;
  return value instanceof CelUint ? value.value : undefined;
}

/** 1 and 1.0 are equal. */
function isSameNumber(left: bigint | number, right: bigint | number): boolean {
  return left <= right ? left >= right : false;
}

export function isEqual(left: Value, right: Value): boolean {
  if (left === right) return true;
  const [leftNumber, rightNumber] = [numberOf(left), numberOf(right)];
  if (leftNumber !== undefined || rightNumber !== undefined) {
    return leftNumber !== undefined && rightNumber !== undefined && isSameNumber(leftNumber, rightNumber);
  }
  if (typeof left !== 'object' || typeof right !== 'object' || left === null || right === null) return false;
  if (isList(left)) {
    if (!isList(right) || left.length !== right.length) return false;
    return listRules.get(left)?.equals(left, right) ?? left.every((item, index) => isEqual(item, right[index] ?? null));
  }
  if (left instanceof CelMap) return right instanceof CelMap && left.equals(right);
  if (left instanceof Uint8Array) {
    return (
      right instanceof Uint8Array && left.length === right.length && left.every((byte, index) => byte === right[index])
    );
  }
  if (left instanceof CelTimestamp) return right instanceof CelTimestamp && left.nanos === right.nanos;
  if (left instanceof CelDuration) return right instanceof CelDuration && left.nanos === right.nanos;
  if (left instanceof CelTypeValue) return right instanceof CelTypeValue && left.name === right.name;
  if (left instanceof CelOptional) return right instanceof CelOptional && sameOptional(left, right);
  return (
    left instanceof CelObject && right instanceof CelObject && left.typeName === right.typeName && left.equals(right)
  );
}

function sameOptional({ value: left }: CelOptional, { value: right }: CelOptional): boolean {
  return left === undefined || right === undefined ? left === right : isEqual(left, right);
}

/** A negative number, 0 or a positive number, as for sorting. Undefined if the values cannot be compared. */
export function compareValues(left: Value, right: Value): number | undefined {
  const [leftNumber, rightNumber] = [numberOf(left), numberOf(right)];
  if (leftNumber !== undefined && rightNumber !== undefined) {
    return leftNumber < rightNumber
      ? -1
      : leftNumber > rightNumber
        ? 1
        : isSameNumber(leftNumber, rightNumber)
          ? 0
          : undefined;
  }
  if (typeof left === 'string') return typeof right === 'string' ? order(left, right) : undefined;
  if (typeof left === 'boolean') return typeof right === 'boolean' ? Number(left) - Number(right) : undefined;
  if (left instanceof CelTimestamp) return right instanceof CelTimestamp ? order(left.nanos, right.nanos) : undefined;
  if (left instanceof CelDuration) return right instanceof CelDuration ? order(left.nanos, right.nanos) : undefined;
  if (!(left instanceof Uint8Array) || !(right instanceof Uint8Array)) return undefined;
  const index = left.findIndex((byte, at) => byte !== right[at]);
  return index < 0 ? left.length - right.length : order(left[index] ?? 0, right[index] ?? -1);
}

function order<T extends bigint | number | string>(left: T, right: T): number {
  return left < right ? -1 : left > right ? 1 : 0;
}
