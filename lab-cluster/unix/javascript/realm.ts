// The state of a running JavaScript program: its built-in prototypes, its event loop, and how it calls functions.
import type { Task, Wait } from '../../base/sim/sim.ts';
import { Signal as Wakeup } from '../../base/sim/task.ts';
import type { Process } from '../program.ts';
import type { Statement } from './syntax.ts';
import {
  isTask,
  JsArray,
  JsFunction,
  JsObject,
  type JsPromise,
  NotSimulated,
  type Scope,
  Thrown,
  type Value,
} from './values.ts';
import { MAX_ITEMS, outOfMemory } from '../size-limits.ts';

export type RunBody = (realm: Realm, body: readonly Statement[], scope: Scope) => Task<Value>;

const PROTOTYPES = [
  'Object',
  'Function',
  'Array',
  'String',
  'Number',
  'Boolean',
  'BigInt',
  'Map',
  'Set',
  'Date',
  'RegExp',
  'Promise',
  'Buffer',
  'Error',
] as const;
export type PrototypeName = (typeof PROTOTYPES)[number];

const STEPS_AT_ONCE = 32;
const MAX_STEPS_AT_ONCE = 200_000;
const MEGABYTE = 1024 * 1024;
/** What Node itself takes. */
const OWN_MEMORY = 38 * MEGABYTE;
/** Simplified: 10,000 in reality. Each call needs much of JavaScript's stack. */
const MAX_CALLS = 250;

export class Realm {
  readonly process: Process;
  readonly prototypes: Readonly<Record<PrototypeName, JsObject>>;
  readonly globals = new JsObject();
  readonly runBody: RunBody;
  /** Reactions to promises, which run before the next event. */
  readonly jobs: (() => Task<unknown>)[] = [];
  /** What `process.nextTick` was given. It runs before the other jobs. */
  readonly ticks: (() => Task<unknown>)[] = [];
  /** Timers that are due, requests and signals. */
  readonly events: (() => Task<unknown>)[] = [];
  readonly wakeup = new Wakeup();
  readonly rejected = new Set<JsPromise>();
  /** Timers, servers and requests that keep the program running. */
  handles = 0;
  /** Where the program is, for error messages. */
  at = 0;
  /** What an async function waits for. Its task waits with this function. */
  awaited: { readonly wait: Wait; readonly value: Value } | undefined;
  #steps = 0;
  #now = 0;
  #stepsNow = 0;
  #depth = 0;
  #held = 0;

  constructor(process: Process, runBody: RunBody) {
    this.process = process;
    this.runBody = runBody;
    const root = new JsObject();
    this.prototypes = Object.fromEntries(
      PROTOTYPES.map((name) => [name, name === 'Object' ? root : new JsObject(root)]),
    ) as Record<PrototypeName, JsObject>;
    this.globals.prototype = root;
  }

  isDue(): boolean {
    return ++this.#steps >= STEPS_AT_ONCE;
  }

  *work(): Task<void> {
    const steps = this.#steps;
    this.#steps = 0;
    if (this.#now === 0) return yield* this.process.work(steps);
    this.#stepsNow += steps;
    if (this.#stepsNow > MAX_STEPS_AT_ONCE) throw new NotSimulated('getters that compute for so long');
  }

  /** Says that the program has taken memory. Simplified: only buffers and long texts count, and they stay. */
  hold(bytes: number): void {
    if (bytes < MEGABYTE) return;
    this.#held += bytes;
    const { limitBytes } = this.process.system.memory;
    if (OWN_MEMORY + this.#held > limitBytes) throw outOfMemory();
  }

  /**
   * Call this before you create a collection, or go through one in a single step. It ends the program if that is too
   * large.
   */
  checkItems(count: number): void {
    if (count > MAX_ITEMS) throw new NotSimulated('more than 10 million items');
  }

  get memoryBytes(): number {
    return OWN_MEMORY + this.#held;
  }

  object(entries: Readonly<Record<string, Value>> = {}): JsObject {
    return new JsObject(this.prototypes.Object, Object.entries(entries));
  }

  array(items: Value[]): JsArray {
    this.checkItems(items.length);
    return new JsArray(this.prototypes.Array, items);
  }

  function(name: string, call: JsFunction['call']): JsFunction {
    return new JsFunction(this.prototypes.Function, name, call);
  }

  /** An object of functions. */
  functions(calls: Readonly<Record<string, JsFunction['call']>>, into = this.object()): JsObject {
    for (const [name, call] of Object.entries(calls)) into.properties.set(name, this.function(name, call));
    return into;
  }

  error(type: string, message: string, more: Readonly<Record<string, Value>> = {}): Thrown {
    const maker = this.globals.properties.get(type);
    const prototype = maker instanceof JsFunction ? maker.properties.get('prototype') : undefined;
    const error = new JsObject(prototype instanceof JsObject ? prototype : this.prototypes.Error);
    error.properties.set('stack', `${type}: ${message}\n    at ${this.place()}`);
    error.properties.set('message', message);
    for (const [key, value] of Object.entries(more)) error.properties.set(key, value);
    return new Thrown(error);
  }

  /** `/app/server.js:3:7`. The program sets it. */
  place: () => string = () => '';

  *call(callee: Value, self: Value, given: readonly Value[]): Task<Value> {
    if (!(callee instanceof JsFunction)) throw this.error('TypeError', `${typeof callee} is not a function`);
    if (this.#depth >= MAX_CALLS) throw this.error('RangeError', 'Maximum call stack size exceeded');
    if (this.isDue()) yield* this.work();
    this.#depth++;
    try {
      const made = callee.call(self, given);
      return isTask(made) ? yield* made : made;
    } finally {
      this.#depth--;
    }
  }

  *construct(callee: Value, given: readonly Value[], target?: JsFunction): Task<Value> {
    if (!(callee instanceof JsFunction) || callee.construct === undefined)
      throw this.error('TypeError', 'this is not a constructor');
    const made = callee.construct(given, target ?? callee);
    return isTask(made) ? yield* made : made;
  }

  /** Calls a function that must not wait, such as a getter or `toString`. */
  callNow(callee: Value, self: Value, given: readonly Value[]): Value {
    this.#now++;
    try {
      const step = this.call(callee, self, given).next();
      if (step.done !== true) throw new NotSimulated('getters that wait');
      return step.value;
    } finally {
      this.#now--;
      if (this.#now === 0) this.#stepsNow = 0;
    }
  }

  /** Calls `act` as an event, after the current one. */
  post(act: () => Task<unknown>): void {
    this.events.push(this.serving(this.process.serves, act));
    this.wakeup.wake();
  }

  /** One process answers all requests in turns. So each callback remembers the request for which it works. */
  serving(request: Process['serves'], act: () => Task<unknown>): () => Task<unknown> {
    return () => {
      this.process.serves = request;
      return act();
    };
  }
}
