// Ways for a task to wait: for some time, for a value from another task, or for a signal.
import type { Sim, Task, Wait } from './sim.ts';

/** Waits `ms` virtual milliseconds. A background sleep does not keep the cluster from being idle. */
export function* sleep(sim: Sim, ms: number, background = false): Task<void> {
  const wait: Wait = (resume) => {
    sim.clock.after(Math.round(ms * 1000), background, () => resume(undefined));
  };
  yield wait;
}

/**
 * A task that returns `value` at once, for functions that otherwise return another task. This is cheaper than a
 * generator of their own.
 */
export function* finished<T>(value: T): Task<T> {
  return value;
}

/**
 * A task that passes the result of another one to `use`. Frequent work uses this instead of a generator inside a
 * function, for which V8 makes a new prototype at each call.
 */
export function* withResult<T>(task: Task<T>, use: (result: T) => void): Task<void> {
  use(yield* task);
}

/** A value that is set once, later. `wait` returns at once when the value is already set. */
export class Promised<T> {
  #value: T | undefined;
  #settled = false;
  readonly #waiting: ((value: unknown) => void)[] = [];

  get settled(): boolean {
    return this.#settled;
  }

  settle(value: T): void {
    if (this.#settled) return;
    this.#settled = true;
    this.#value = value;
    for (const resume of this.#waiting.splice(0)) resume(value);
  }

  *wait(): Task<T> {
    if (this.#settled) return this.#value as T;
    const value = yield (resume) => this.#waiting.push(resume);
    return value as T;
  }
}

/** Tasks wait for a signal until another task calls `wake`, which continues all of them. */
export class Signal {
  #waiting: ((value: unknown) => void)[] = [];

  wake(): void {
    const waiting = this.#waiting;
    this.#waiting = [];
    for (const resume of waiting) resume(undefined);
  }

  *wait(): Task<void> {
    yield (resume) => this.#waiting.push(resume);
  }
}
