// The values of Python programs. An int is a bigint, a float a number, a str a text, and a list an array.
import type { Task } from '../../base/sim/sim.ts';
import type { Bytes } from '../open-file.ts';
import type { FunctionSyntax } from './syntax.ts';

export type Value = null | boolean | bigint | number | string | PyObject;

export type PyObject =
  | Value[]
  | Tuple
  | Dict
  | PySet
  | PyBytes
  | PyFunction
  | Builtin
  | Method
  | PyClass
  | Instance
  | Module
  | PyIterator
  | Range
  | Slice;

export class Tuple {
  readonly items: readonly Value[];

  constructor(items: readonly Value[]) {
    this.items = items;
  }
}

export interface Entry {
  readonly key: Value;
  value: Value;
}

/** The entries by `keyOf`. */
export class Dict {
  readonly entries = new Map<unknown, Entry>();
  /** Makes the value of a missing key, in a defaultdict. */
  standard: Value | undefined;
  /** In a Counter, a missing key has the value 0. */
  isCounter = false;

  constructor(entries: Iterable<readonly [Value, Value]> = []) {
    for (const [key, value] of entries) this.set(key, value);
  }

  get(key: Value): Value | undefined {
    return this.entries.get(keyOf(key))?.value;
  }

  set(key: Value, value: Value): void {
    const found = this.entries.get(keyOf(key));
    if (found === undefined) this.entries.set(keyOf(key), { key, value });
    else found.value = value;
  }

  delete(key: Value): boolean {
    return this.entries.delete(keyOf(key));
  }

  get keys(): Value[] {
    return [...this.entries.values()].map(({ key }) => key);
  }

  /** The entries of a Counter, from the highest count down. */
  get mostCommon(): Entry[] {
    return [...this.entries.values()].sort((a, b) => Number(b.value) - Number(a.value));
  }
}

export class PySet {
  readonly items = new Map<unknown, Value>();
  readonly isFrozen: boolean;

  constructor(items: Iterable<Value> = [], isFrozen = false) {
    for (const item of items) this.items.set(keyOf(item), item);
    this.isFrozen = isFrozen;
  }
}

/** bytes and bytearray. */
export class PyBytes {
  data: Bytes;
  readonly isMutable: boolean;

  constructor(data: Bytes, isMutable = false) {
    this.data = data;
    this.isMutable = isMutable;
  }
}

/** The variables of a module, function or class. */
export class Scope {
  readonly names: Map<string, Value>;
  readonly parent: Scope | undefined;
  readonly globals: Scope;
  readonly locals: ReadonlySet<string> | undefined;
  /** Names that a statement `global` or `nonlocal` has declared, with the scope to which they belong. */
  declared: Map<string, Scope> | undefined;
  readonly isClass: boolean;

  constructor({
    parent,
    locals,
    names = new Map(),
    isClass = false,
  }: Partial<Pick<Scope, 'parent' | 'locals' | 'names' | 'isClass'>>) {
    this.parent = parent;
    this.globals = parent?.globals ?? this;
    this.locals = locals;
    this.names = names;
    this.isClass = isClass;
  }
}

/** The folder of the modules that are written in Python. */
export const LIBRARY_FOLDER = '/usr/local/lib/python3/';

export class PyFunction {
  readonly syntax: FunctionSyntax;
  readonly scope: Scope;
  readonly standards: ReadonlyMap<string, Value>;
  /** The file in tracebacks. */
  readonly file: string;
  readonly qualifiedName: string;
  readonly attributes = new Map<string, Value>();

  constructor(
    syntax: FunctionSyntax,
    scope: Scope,
    standards: ReadonlyMap<string, Value>,
    file: string,
    qualifiedName: string,
  ) {
    this.syntax = syntax;
    this.scope = scope;
    this.standards = standards;
    this.file = file;
    this.qualifiedName = qualifiedName;
  }
}

export type Named = ReadonlyMap<string, Value>;
export type BuiltinBody = (given: readonly Value[], named: Named) => Value | Task<Value>;

/** A function that the interpreter itself has. */
export class Builtin {
  readonly name: string;
  readonly call: BuiltinBody;

  constructor(name: string, call: BuiltinBody) {
    this.name = name;
    this.call = call;
  }
}

/** A function with the object on which it was found. */
export class Method {
  readonly self: Value;
  readonly function: Value;

  constructor(self: Value, target: Value) {
    this.self = self;
    this.function = target;
  }
}

export class PyClass {
  readonly name: string;
  readonly bases: readonly PyClass[];
  readonly attributes: Map<string, Value>;
  readonly module: string;
  /** The interpreter has only a part of the class. */
  isPartial = false;

  constructor(name: string, bases: readonly PyClass[], attributes = new Map<string, Value>(), module = 'builtins') {
    this.name = name;
    this.bases = bases;
    this.attributes = attributes;
    this.module = module;
  }

  /** Simplified: looks into the bases one after the other, without Python's order for classes that share a base. */
  find(name: string): Value | undefined {
    const own = this.attributes.get(name);
    if (own !== undefined) return own;
    for (const base of this.bases) {
      const found = base.find(name);
      if (found !== undefined) return found;
    }
    return undefined;
  }

  isA(other: PyClass): boolean {
    return this === other || this.bases.some((base) => base.isA(other));
  }
}

export class Instance {
  /** Only a frozen dataclass has them. They identify it as a key. */
  frozenFields: Tuple | undefined;
  readonly type: PyClass;
  readonly attributes = new Map<string, Value>();

  constructor(type: PyClass) {
    this.type = type;
  }
}

export class Module {
  readonly name: string;
  readonly attributes: Map<string, Value>;
  /** The interpreter has only a part of the module. */
  readonly isPartial: boolean;

  constructor(name: string, attributes: Map<string, Value>, isPartial = true) {
    this.name = name;
    this.attributes = attributes;
    this.isPartial = isPartial;
  }
}

export const END: unique symbol = Symbol('end');
export type Step = Value | typeof END;

/** An iterator. For a generator, `next` runs a part of the function, which can wait. */
export class PyIterator {
  readonly type: string;
  readonly advance: (sent: Value) => Step | Task<Step>;

  constructor(type: string, advance: (sent: Value) => Step | Task<Step>) {
    this.type = type;
    this.advance = advance;
  }
}

export class Range {
  readonly start: bigint;
  readonly stop: bigint;
  readonly step: bigint;

  constructor(start: bigint, stop: bigint, step: bigint) {
    this.start = start;
    this.stop = stop;
    this.step = step;
  }

  get length(): number {
    const span = this.step > 0n ? this.stop - this.start : this.start - this.stop;
    const step = this.step > 0n ? this.step : -this.step;
    return span <= 0n ? 0 : Number((span + step - 1n) / step);
  }
}

export class Slice {
  readonly parts: readonly Value[];

  constructor(parts: readonly Value[]) {
    this.parts = parts;
  }
}

export function isTask<T>(value: T | Task<T>): value is Task<T> {
  return typeof value === 'object' && value !== null && 'next' in value && typeof value.next === 'function';
}

/** Thrown for a key that can change. */
export class Unhashable extends Error {
  readonly value: Value;

  constructor(value: Value) {
    super('a key can change');
    this.value = value;
  }
}

const identities = new WeakMap<object, number>();
let lastIdentity = 0;

/** What equal keys of a dict have in common: 1, 1.0 and True are the same key. */
export function keyOf(value: Value): unknown {
  if (typeof value === 'boolean') return value ? 1 : 0;
  if (typeof value === 'bigint') return BigInt.asIntN(53, value) === value ? Number(value) : value;
  if (value instanceof Tuple) return `\0(${value.items.map(partOfKey).join('\0')})`;
  if (value instanceof Instance && value.frozenFields !== undefined)
    return keyOf(new Tuple([value.type, value.frozenFields]));
  if (value instanceof PyBytes && !value.isMutable) return `\0b${value.data}`;
  if (value instanceof PySet && value.isFrozen)
    return `\0{${[...value.items.values()].map(partOfKey).sort().join('\0')}}`;
  if (Array.isArray(value) || value instanceof Dict || value instanceof PySet || value instanceof PyBytes)
    throw new Unhashable(value);
  return value;
}

function partOfKey(value: Value): string {
  const key = keyOf(value);
  if (typeof key !== 'object' || key === null) return `${typeof key}${String(key)}`;
  const identity = identities.get(key) ?? ++lastIdentity;
  identities.set(key, identity);
  return `object${identity}`;
}

/** The text of a simple value. Other objects have none: `textOf` writes them. */
export function plain(value: Value | undefined): string {
  return typeof value === 'object' || value === undefined ? '' : String(value);
}
