// Runs tasks in parallel and waits for all of them.
import type { Sim, Task } from '../../../base/sim/sim.ts';
import { Promised, withResult } from '../../../base/sim/task.ts';

/** Returns the results in the order of `tasks`. */
export function* inParallel<T>(sim: Sim, tasks: readonly Task<T>[]): Task<readonly T[]> {
  const results: T[] = [];
  let left = tasks.length;
  if (left === 0) return results;
  const all = new Promised<void>();
  const keep = (index: number, result: T): void => {
    results[index] = result;
    left -= 1;
    if (left === 0) all.settle();
  };
  tasks.forEach((task, index) => sim.spawn(withResult(task, (result) => keep(index, result))));
  yield* all.wait();
  return results;
}
