// The state of a running Python program: its process, modules, output and memory. Calls functions.
import type { Task, Wait } from '../../base/sim/sim.ts';
import { toBytes } from '../bytes.ts';
import { isDiskFull } from '../files/error-text.ts';
import type { Errno } from '../open-file.ts';
import type { Child, Process, Signal } from '../program.ts';
import { createException, NotSimulated, type Place, PyError, raise, typeName } from './errors.ts';
import { checkOperationIsUnreal, WatchedNames } from './missing-parts.ts';
import { systemError } from './system-errors.ts';
import { bindArguments } from './parameters.ts';
import type { Span, Statement } from './syntax.ts';
import { isException, type Runtime } from './text.ts';
import {
  Builtin,
  Dict,
  END,
  Instance,
  isTask,
  Method,
  Module,
  type Named,
  PyBytes,
  PyClass,
  PyFunction,
  PyIterator,
  type PyObject,
  PySet,
  Scope,
  type Step,
  Tuple,
  Unhashable,
  type Value,
} from './values.ts';
import { MAX_ITEMS, outOfMemory } from '../size-limits.ts';

/** A function or module that runs. */
export interface Frame {
  /** A comprehension changes it for its own variables. */
  scope: Scope;
  readonly file: string;
  readonly function: string;
  /** What it evaluates now, for tracebacks. */
  at: Span;
  mark: Span | undefined;
  /** The exceptions that are being handled, the latest one last. */
  readonly handled: Instance[];
  /** What a generator has just yielded. The task waits with this function. */
  yielded: { readonly wait: Wait; readonly value: Value } | undefined;
}

/** Runs the statements of a function, and returns what it returns. */
export type RunBody = (run: Interpreter, body: readonly Statement[], frame: Frame) => Task<Value>;

const NO_NAMES: Named = new Map();
const START: Span = { line: 1, column: 0, endLine: 1, endColumn: 0 };
/** Simplified: 1000 in reality. Each call needs much of JavaScript's stack. */
const MAX_CALLS = 250;
const STEPS_AT_ONCE = 32;
/** What a function may do that must not wait. */
const MAX_STEPS_AT_ONCE = 200_000;
const MEGABYTE = 1024 * 1024;
/** What the interpreter itself takes. */
const OWN_MEMORY = 7 * MEGABYTE;
const OUTPUT_BUFFER = 8192;
const MAX_VALUES_COUNTED = 2_000_000;

export class Interpreter implements Runtime {
  /** That of the thread which runs now. */
  process: Process;
  readonly modules = new Map<string, Module>();
  readonly builtins: Map<string, Value> = new Map();
  readonly threads: { readonly child: Child; readonly isDaemon: boolean }[] = [];
  /** What signals have asked for. It runs between two statements. */
  readonly #pending: (() => Task<unknown>)[] = [];
  readonly #runBody: RunBody;
  readonly #frames = new Set<Frame>();
  readonly #identities = new WeakMap<object, number>();
  #lastIdentity = 0x5000;
  isUnbuffered: boolean;
  /** Whether a thread has ended at something that is not simulated. The program then fails. */
  isIncomplete = false;
  #output = '';
  #depth = 0;
  /** Above 0: a function runs that must not wait. */
  #now = 0;
  #stepsNow = 0;
  #steps = 0;
  #grown = 0;
  #allocated = 0;
  #held = 0;

  constructor(process: Process, options: { readonly runBody: RunBody; readonly isUnbuffered: boolean }) {
    this.process = process;
    this.#runBody = options.runBody;
    this.isUnbuffered = options.isUnbuffered;
  }

  identity(value: PyObject): number {
    const known = this.#identities.get(value) ?? (this.#lastIdentity += 16);
    this.#identities.set(value, known);
    return known;
  }

  /** Counts a statement, a call or a round of a loop. True: `work` must be called. */
  isDue(): boolean {
    this.#steps++;
    return this.#steps >= STEPS_AT_ONCE || this.#pending.length > 0;
  }

  /** Uses CPU time for what was counted, and `more`. */
  *work(more = 0): Task<void> {
    const steps = this.#steps + more;
    this.#steps = 0;
    if (this.#now > 0) {
      this.#stepsNow += steps;
      if (this.#stepsNow > MAX_STEPS_AT_ONCE) throw new NotSimulated('special methods that compute for so long');
      return;
    }
    if (this.#grown > Math.max(MEGABYTE, this.#held / 4)) yield* this.#measure();
    yield* this.process.work(steps);
    yield* this.handleSignals();
  }

  *handleSignals(): Task<void> {
    for (let next = this.#pending.shift(); next !== undefined; next = this.#pending.shift()) yield* next();
  }

  onSignal(signal: Signal, act: () => Task<unknown>): void {
    this.process.onSignal(signal, () => this.#pending.push(act));
  }

  *sleep(seconds: number): Task<void> {
    const { clock } = this.process.system;
    const endUs = clock.nowUs + seconds * 1e6;
    do {
      yield* this.process.sleep((endUs - clock.nowUs) / 1000);
      yield* this.handleSignals();
    } while (clock.nowUs < endUs - 1);
  }

  hold(bytes: number): void {
    this.#grown += bytes;
    this.#allocated += bytes;
    if (bytes < MEGABYTE) return;
    const { limitBytes, usedBytes } = this.process.system.memory;
    if (usedBytes + bytes > limitBytes) throw outOfMemory();
  }

  checkItems(count: number): void {
    if (count > MAX_ITEMS) throw new NotSimulated('more than 10 million items');
  }

  /** Simplified: a text counts again for each variable and item that holds it, but not more than was ever created. */
  *#measure(): Task<void> {
    const seen = new Set<unknown>();
    const waiting: Value[] = [...this.modules.values()];
    for (const { scope } of this.#frames) waiting.push(...scope.names.values());
    let bytes = 0;
    for (let value = waiting.pop(); value !== undefined && seen.size < MAX_VALUES_COUNTED; value = waiting.pop()) {
      bytes += 8;
      if (typeof value === 'string') bytes += 49 + value.length;
      if (typeof value !== 'object' || value === null || seen.has(value)) continue;
      seen.add(value);
      bytes += 48;
      if (value instanceof PyBytes) bytes += value.data.length;
      for (const part of partsOf(value)) waiting.push(part);
    }
    this.#grown = 0;
    this.#held = Math.min(bytes, this.#allocated);
    yield* this.process.useMemory(OWN_MEMORY + this.#held);
  }

  /** Says what the interpreter takes before the program begins. */
  *begin(): Task<void> {
    yield* this.process.useMemory(OWN_MEMORY);
  }

  /** Writes to standard output, which keeps up to 8 kB back, except on a terminal. */
  *write(text: string): Task<void> {
    this.#output += toBytes(text);
    const isTerminal = this.process.descriptors.get(1)?.isTerminal === true;
    if (this.#now === 0 && (this.isUnbuffered || isTerminal || this.#output.length > OUTPUT_BUFFER))
      yield* this.flush();
  }

  *reportMissing({ message }: NotSimulated): Task<void> {
    this.isIncomplete = true;
    yield* this.process.notSimulated(toBytes(`${message} in Python`), 'python3: ');
  }

  *flush(): Task<void> {
    const error = yield* this.tryToFlush();
    if (error !== undefined) throw systemError(error);
  }

  /** If the disk is full, the text stays in the buffer, and the error is returned. */
  *tryToFlush(): Task<Errno | undefined> {
    const text = this.#output;
    this.#output = '';
    const error = text === '' ? undefined : yield* this.process.print(text);
    if (!isDiskFull(error)) return undefined;
    this.process.lostOutput = undefined;
    if (!this.isUnbuffered && text.length <= OUTPUT_BUFFER) this.#output = text + this.#output;
    return error;
  }

  callNow(callee: Value, given: readonly Value[]): Value {
    this.#now++;
    try {
      const step = this.call(callee, given).next();
      if (step.done !== true) throw new NotSimulated('special methods that wait');
      return step.value;
    } finally {
      this.#now--;
      if (this.#now === 0) this.#stepsNow = 0;
    }
  }

  call(callee: Value, given: readonly Value[], named: Named = NO_NAMES): Task<Value> {
    if (callee instanceof PyFunction) return this.#callFunction(callee, given, named);
    if (callee instanceof Builtin) return callBuiltin(callee, given, named);
    if (callee instanceof Method) return this.call(callee.function, [callee.self, ...given], named);
    if (callee instanceof PyClass) return this.#create(callee, given, named);
    const own = callee instanceof Instance ? callee.type.find('__call__') : undefined;
    if (own !== undefined) return this.call(own, [callee, ...given], named);
    return raise('TypeError', `'${typeName(callee)}' object is not callable`);
  }

  *#create(type: PyClass, given: readonly Value[], named: Named): Task<Value> {
    const maker = type.find('__new__');
    const value = maker === undefined ? new Instance(type) : yield* this.call(maker, [type, ...given], named);
    if (!(value instanceof Instance)) {
      if (!type.attributes.has('__new__')) throw new NotSimulated(`subclasses of ${typeName(value)}`);
      return value;
    }
    if (isException(value)) value.attributes.set('args', new Tuple(given));
    const start = type.find('__init__');
    if (start !== undefined) yield* this.call(start, [value, ...given], named);
    else if (given.length + named.size > 0 && maker === undefined && !isException(value)) {
      checkOperationIsUnreal('arguments', value);
      raise('TypeError', `${type.name}() takes no arguments`);
    }
    this.hold(48);
    return value;
  }

  *#callFunction(callee: PyFunction, given: readonly Value[], named: Named): Task<Value> {
    const { syntax, file, qualifiedName } = callee;
    const scope = new Scope({ parent: callee.scope, locals: syntax.locals });
    bindArguments(callee, scope.names, given, named);
    const frame = this.frame(scope, file, qualifiedName);
    if (syntax.isGenerator) return this.generator('generator', frame, this.runFrame(syntax.body, frame));
    if (this.#depth >= MAX_CALLS) raise('RecursionError', 'maximum recursion depth exceeded');
    if (this.isDue()) yield* this.work();
    this.#depth++;
    try {
      return yield* this.runFrame(syntax.body, frame);
    } finally {
      this.#depth--;
    }
  }

  /** The exception that is being handled. */
  latestHandled(): Value {
    return [...this.#frames].findLast(({ handled }) => handled.length > 0)?.handled.at(-1) ?? null;
  }

  frame(scope: Scope, file: string, name: string): Frame {
    return { scope, file, function: name, at: START, mark: undefined, handled: [], yielded: undefined };
  }

  *runFrame(body: readonly Statement[], frame: Frame): Task<Value> {
    this.#frames.add(frame);
    try {
      return yield* this.#runBody(this, body, frame);
    } catch (error) {
      if (error instanceof PyError) error.places.unshift(placeOf(frame));
      throw error;
    } finally {
      this.#frames.delete(frame);
    }
  }

  /** An iterator over what a task yields. */
  generator(type: string, frame: Frame, task: Task<Value>): PyIterator {
    let isOver = false;
    const resume = function* (sent: Value): Task<Step> {
      if (isOver) return END;
      let value: unknown = sent;
      try {
        for (;;) {
          const step = task.next(value);
          if (step.done === true) {
            isOver = true;
            return END;
          }
          const { yielded } = frame;
          if (yielded !== undefined && step.value === yielded.wait) {
            frame.yielded = undefined;
            return yielded.value;
          }
          value = yield step.value;
        }
      } catch (error) {
        isOver = true;
        throw error;
      }
    };
    return new PyIterator(type, resume);
  }
}

function* callBuiltin({ name, call }: Builtin, given: readonly Value[], named: Named): Task<Value> {
  const watched = named.size === 0 ? undefined : new WatchedNames(named);
  try {
    const made = callCarefully(() => call(given, watched ?? named));
    const value = isTask(made) ? yield* made : made;
    watched?.checkAllRead(name);
    return value;
  } catch (error) {
    // The function may miss a value that it got by name.
    if (error instanceof PyError && error.value.type.name === 'TypeError') watched?.checkAllRead(name);
    throw error;
  }
}

/** Turns an error of the interpreter's own collections into a Python exception. */
export function callCarefully<T>(act: () => T): T {
  try {
    return act();
  } catch (error) {
    if (error instanceof Unhashable)
      throw new PyError(createException('TypeError', `unhashable type: '${typeName(error.value)}'`));
    throw error;
  }
}

export function placeOf({ file, function: name, at, mark }: Frame): Place {
  return { file, function: name, at, ...(mark === undefined ? {} : { mark }) };
}

function partsOf(value: PyObject): Iterable<Value> {
  if (Array.isArray(value)) return value;
  if (value instanceof Tuple) return value.items;
  if (value instanceof Dict) return [...value.entries.values()].flatMap((entry) => [entry.key, entry.value]);
  if (value instanceof PySet) return value.items.values();
  if (value instanceof Instance || value instanceof Module) return value.attributes.values();
  if (value instanceof PyFunction) return value.scope.names.values();
  return [];
}
