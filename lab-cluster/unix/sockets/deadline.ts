// Limits how long a task may take, as the options -T, -w and -m of network tools do it.
import type { Task, Timer } from '../../base/sim/sim.ts';

interface Timers {
  after(ms: number, act: () => void): Timer;
}

/** Undefined: the task took longer, and was given up. Without `ms`, it may take any time. */
export function* withDeadline<T>(timers: Timers, ms: number | undefined, task: Task<T>): Task<T | undefined> {
  if (ms === undefined) return yield* task;
  let isOver = false;
  let interrupt = (): void => {};
  const timer = timers.after(ms, () => {
    isOver = true;
    interrupt();
  });
  let value: unknown;
  for (;;) {
    const step = task.next(value);
    if (step.done === true) {
      timer.cancel();
      return step.value;
    }
    value = yield (resume) => {
      interrupt = () => resume(undefined);
      step.value(resume);
    };
    if (isOver) return undefined;
  }
}
