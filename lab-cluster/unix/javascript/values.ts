// The values of JavaScript programs. Objects are never those of the lab's own JavaScript, so a program cannot reach out
// of its container.
import type { Task } from '../../base/sim/sim.ts';

export type Value = undefined | null | boolean | number | string | bigint | JsObject;
export type Key = string;

export interface Accessor {
  readonly get: JsFunction | undefined;
  readonly set: JsFunction | undefined;
}

export class JsObject {
  prototype: JsObject | undefined;
  readonly properties = new Map<Key, Value>();
  accessors: Map<Key, Accessor> | undefined;
  isFrozen = false;

  constructor(prototype?: JsObject, entries: Iterable<readonly [Key, Value]> = []) {
    this.prototype = prototype;
    for (const [key, value] of entries) this.properties.set(key, value);
  }
}

export class JsArray extends JsObject {
  readonly items: Value[];

  constructor(prototype: JsObject | undefined, items: Value[]) {
    super(prototype);
    this.items = items;
  }
}

export type Call = (self: Value, given: readonly Value[]) => Value | Task<Value>;

export class JsFunction extends JsObject {
  readonly name: string;
  readonly call: Call;
  /** `new`: makes the object. Absent: the function is no constructor. */
  construct: ((given: readonly Value[], target: JsFunction) => Value | Task<Value>) | undefined;
  isClass = false;

  constructor(prototype: JsObject | undefined, name: string, call: Call) {
    super(prototype);
    this.name = name;
    this.call = call;
  }
}

/** A Map or Set. */
export class JsCollection extends JsObject {
  readonly kind: 'Map' | 'Set';
  readonly entries = new Map<Value, Value>();

  constructor(prototype: JsObject | undefined, kind: 'Map' | 'Set') {
    super(prototype);
    this.kind = kind;
  }
}

export class JsDate extends JsObject {
  readonly ms: number;

  constructor(prototype: JsObject | undefined, ms: number) {
    super(prototype);
    this.ms = ms;
  }
}

export class JsPattern extends JsObject {
  readonly pattern: RegExp;

  constructor(prototype: JsObject | undefined, pattern: RegExp) {
    super(prototype);
    this.pattern = pattern;
  }
}

/** Bytes, as programs read them from files. */
export class JsBuffer extends JsObject {
  readonly bytes: string;

  constructor(prototype: JsObject | undefined, bytes: string) {
    super(prototype);
    this.bytes = bytes;
  }
}

export class JsPromise extends JsObject {
  state: 'pending' | 'fulfilled' | 'rejected' = 'pending';
  value: Value;
  readonly reactions: (() => void)[] = [];
  isHandled = false;
}

/** A thrown value. */
export class Thrown extends Error {
  readonly value: Value;

  constructor(value: Value) {
    super('thrown');
    this.value = value;
  }
}

/** The program uses a part of JavaScript that the interpreter does not have. Nothing catches it. */
export class NotSimulated extends Error {}

export function isTask<T>(value: T | Task<T>): value is Task<T> {
  return typeof value === 'object' && value !== null && 'next' in value && typeof value.next === 'function';
}

export interface Variable {
  value: Value;
  readonly isConstant: boolean;
  /** False before the declaration of `let` and `const` has run. */
  isReady: boolean;
  /** The constant names this part of Node, which we lack. Only a use of it ends the program. */
  readonly missingPart?: string;
}

export class Scope {
  readonly variables = new Map<string, Variable>();
  readonly parent: Scope | undefined;
  /** What `this` means. Absent: the same as around it. */
  readonly self: { value: Value } | undefined;
  /** The class in which a method stands, for `super`. */
  readonly home: JsObject | undefined;

  constructor(
    parent?: Scope,
    options: { readonly self?: { value: Value }; readonly home?: JsObject | undefined } = {},
  ) {
    this.parent = parent;
    this.self = options.self;
    this.home = options.home;
  }

  find(name: string): Variable | undefined {
    return this.variables.get(name) ?? this.parent?.find(name);
  }
}

/** The text of a simple value. Objects have none: `toText` asks them. */
export function plain(value: Value): string {
  return value instanceof JsObject ? '' : String(value);
}
