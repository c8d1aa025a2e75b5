// A queue between the callbacks of a connection and the task that reads it.
import type { Task } from '../../../base/sim/sim.ts';
import { Signal } from '../../../base/sim/task.ts';

export class Inbox<T> {
  readonly #items: T[] = [];
  readonly #changed = new Signal();
  #isEnded = false;

  put(item: T): void {
    if (this.#isEnded) return;
    this.#items.push(item);
    this.#changed.wake();
  }

  end(): void {
    this.#isEnded = true;
    this.#changed.wake();
  }

  /** Waits for the next item. Returns undefined after the last one. */
  *next(): Task<T | undefined> {
    while (this.#items.length === 0 && !this.#isEnded) yield* this.#changed.wait();
    return this.#items.shift();
  }
}
