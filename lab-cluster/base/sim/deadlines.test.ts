// Tests which deadlines count as new, so that a paused picture learns of them.
import { expect, test } from 'vitest';
import { countDeadlines, noteDeadline } from './deadlines.ts';
import { createKernel } from './kernel.ts';
import { sleep } from './task.ts';

test.each([
  ['postpones an open one', 5, 1],
  ['replaces one that has passed', 20, 2],
])('a deadline that %s, after %i ms, makes the count %i', (_, afterMs, count) => {
  const kernel = createKernel({ seed: 1 });
  kernel.start(kernel.machine('node', '10.0.0.1'), {
    name: 'waiter',
    run(sim) {
      const note = (): void =>
        noteDeadline(sim, {
          kind: 'retry',
          object: 'pods/a',
          sinceUs: sim.clock.nowUs,
          atUs: sim.clock.nowUs + 10_000,
        });
      sim.spawn(
        (function* () {
          note();
          yield* sleep(sim, afterMs);
          note();
        })(),
      );
    },
  });
  while (!kernel.idle) kernel.step();
  expect(countDeadlines(kernel)).toBe(count);
});
