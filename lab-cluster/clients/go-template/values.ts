// The values that Go templates compute with, and the names of their types.

/**
 * `null` is nil, `number` is float64 (every number of a values file), `bigint` is int (a literal, `len`, `int`),
 * `Int64` is int64 (`add`, `--set`) and `Uint8Array` is []byte. In a string, a byte that is no valid UTF-8 is a lone
 * surrogate: see strings.ts.
 */
export type GoValue = null | boolean | string | number | bigint | Int64 | Uint8Array | GoList | GoMap | GoObject;

/** `[]interface {}`, unless `typed` gave it another type. */
export interface GoList extends Array<GoValue> {
  goType?: string;
}

/** `map[string]interface {}`, unless `typed` gave it another type. Templates change maps in place. */
export interface GoMap extends Map<string, GoValue> {
  goType?: string;
}

export class Int64 {
  readonly value: bigint;

  /** Wraps around as Go does. */
  constructor(value: bigint) {
    this.value = BigInt.asIntN(64, value);
  }
}

/** `defineFunction` makes one. */
export interface GoFunction {
  readonly parameters: readonly string[];
  /** The type of any further arguments. */
  readonly rest: string | undefined;
  /** Undefined is Go's invalid value. */
  readonly call: (...args: never[]) => GoValue | undefined;
}

export interface GoObjectParts {
  /** As `%T` prints it, such as `*semver.Version`. */
  readonly type: string;
  /** The default is `ptr` for a type with `*`, and otherwise `struct`. */
  readonly kind?: string;
  /** The exported fields, in their order. */
  readonly fields?: ReadonlyMap<string, GoValue>;
  readonly methods?: Readonly<Record<string, GoFunction>>;
  /** Its method `String`. Without it, `%v` prints the fields. */
  readonly text?: () => string;
  /** What `toJson` and `toYaml` write. Without it, they write the fields. */
  readonly json?: () => GoValue;
  /**
   * For a named map, slice or number, such as `Files` or `time.Month`: what `range`, `len`, `index`, `eq` and `if` see.
   */
  readonly underlying?: GoValue;
}

/**
 * A value of a named type: a struct, or anything with methods. A subclass can hold more, such as the instant of a time.
 */
export class GoObject {
  readonly parts: GoObjectParts;

  constructor(parts: GoObjectParts) {
    this.parts = parts;
  }
}

/** Gives a list or map a type such as `[]string` or `map[string]string`, and returns it. */
export function typed<T extends GoList | GoMap>(goType: string, value: T): T {
  value.goType = goType;
  return value;
}

const nilValues = new WeakSet<object>();

/** Marks an empty list or map as Go's nil, which JSON and YAML write as `null`. */
export function nilIfEmpty<T extends GoList | Map<string, GoValue>>(value: T): T {
  if ((isList(value) ? value.length : value.size) === 0) nilValues.add(value);
  return value;
}

export function isNil(value: object): boolean {
  return nilValues.has(value);
}

export function isList(value: GoValue | undefined): value is GoList {
  return Array.isArray(value);
}

export function isMap(value: GoValue | undefined): value is GoMap {
  return value instanceof Map;
}

/** The value of an int or an int64. */
export function integerOf(value: GoValue | undefined): bigint | undefined {
  return typeof value === 'bigint' ? value : value instanceof Int64 ? value.value : undefined;
}

/** The value without its named type. */
export function underlyingOf<T extends GoValue | undefined>(value: T): T | GoValue {
  return value instanceof GoObject ? (value.parts.underlying ?? value) : value;
}

/** `%T`. */
export function typeOf(value: GoValue | undefined): string {
  if (value === null || value === undefined) return '<nil>';
  if (isList(value)) return value.goType ?? '[]interface {}';
  if (isMap(value)) return value.goType ?? 'map[string]interface {}';
  if (value instanceof GoObject) return value.parts.type;
  return value instanceof Uint8Array ? '[]uint8' : kindOf(value);
}

/** The name of its `reflect.Kind`. */
export function kindOf(value: GoValue | undefined): string {
  if (typeof value === 'string') return 'string';
  if (typeof value === 'boolean') return 'bool';
  if (typeof value === 'number') return 'float64';
  if (typeof value === 'bigint') return 'int';
  if (value === null || value === undefined) return 'invalid';
  if (value instanceof Int64) return 'int64';
  if (isMap(value)) return 'map';
  if (!(value instanceof GoObject)) return 'slice';
  const { kind, type, underlying } = value.parts;
  return kind ?? (underlying === undefined ? (type.startsWith('*') ? 'ptr' : 'struct') : kindOf(underlying));
}

/** What `if` decides. */
export function isTrue(value: GoValue | undefined): boolean {
  if (typeof value !== 'object' || value === null) return Boolean(value) || Number.isNaN(value);
  if (isMap(value)) return value.size > 0;
  if (value instanceof Int64) return value.value !== 0n;
  if (value instanceof GoObject) return value.parts.underlying === undefined || isTrue(value.parts.underlying);
  return value.length > 0;
}

/** The keys in the order of `range`, `%v` and JSON. */
export function sortedKeys(map: ReadonlyMap<string, unknown>): string[] {
  return [...map.keys()].sort();
}

/** Converts JSON data. Helm reads all numbers as float64; Kubernetes reads whole numbers as int64. */
export function fromJson(data: unknown, wholeNumbers: 'float64' | 'int64' = 'float64'): GoValue {
  if (typeof data === 'string' || typeof data === 'boolean') return data;
  if (typeof data === 'bigint') return wholeNumbers === 'int64' ? new Int64(data) : Number(data);
  if (typeof data === 'number')
    return wholeNumbers === 'int64' && Number.isInteger(data) && Math.abs(data) < 2 ** 63
      ? new Int64(BigInt(data))
      : data;
  if (typeof data !== 'object' || data === null) return null;
  if (Array.isArray(data)) return data.map((item) => fromJson(item, wholeNumbers));
  const map: GoMap = new Map();
  for (const [key, part] of Object.entries(data)) if (part !== undefined) map.set(key, fromJson(part, wholeNumbers));
  return map;
}
