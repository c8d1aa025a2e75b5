// Runs several tasks as one. A program uses it to do several things at once, which all end with its process.
import type { Task } from './sim.ts';
import { Signal } from './task.ts';

export class TaskGroup {
  readonly #ready: { readonly task: Task<unknown>; readonly value: unknown }[] = [];
  readonly #changed = new Signal();

  /** The task runs only during `run`. */
  spawn(task: Task<unknown>, value?: unknown): void {
    this.#ready.push({ task, value });
    this.#changed.wake();
  }

  /** Runs `main` and the spawned tasks until `main` returns. An error of any task is thrown here. */
  *run<Result>(main: Task<Result>): Task<Result> {
    this.spawn(main);
    for (;;) {
      const next = this.#ready.shift();
      if (next === undefined) {
        yield* this.#changed.wait();
        continue;
      }
      const { task } = next;
      const step = task.next(next.value);
      if (step.done !== true) step.value((value) => this.spawn(task, value));
      else if (task === main) return step.value as Result;
    }
  }
}
