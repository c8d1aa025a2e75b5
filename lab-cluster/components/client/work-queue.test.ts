// Tests the delays of the work queue, and the loop that takes keys from it.
import { expect, test } from 'vitest';
import { spanTexts } from '../../base/sim/span-texts.ts';
import { createKernel } from '../../base/sim/kernel.ts';
import type { Context, Sim } from '../../base/sim/sim.ts';
import { sleep } from '../../base/sim/task.ts';
import { done, type Outcome, requeueAfter, retry, startReconcileLoop } from './reconcile-loop.ts';
import { nothingToDo } from './routine-decisions.ts';
import { createWorkQueue, type RetryDelays, type WorkQueue } from './work-queue.ts';

const ctx: Context = { span: 0, background: false };

/** A queue with one worker, whose passes take no time and end as `outcomeOf` says. */
function started(outcomeOf: (pass: number) => Outcome = () => done({}), delays?: RetryDelays) {
  const kernel = createKernel({ seed: 1 });
  const passes: { key: string; atMs: number }[] = [];
  let queue: WorkQueue | undefined;
  const run = (sim: Sim): void => {
    queue = createWorkQueue(sim, delays);
    startReconcileLoop(sim, {
      queue,
      workers: 1,
      nameOf: (key) => `things/${key}`,
      *reconcile(_, key) {
        passes.push({ key, atMs: sim.clock.nowUs / 1000 });
        yield* sleep(sim, 0);
        return outcomeOf(passes.length);
      },
    });
  };
  kernel.start(kernel.machine('m', '10.0.0.1'), { name: 'p', run });
  kernel.runUntil(0);
  return {
    kernel,
    queue: queue as WorkQueue,
    passes: () => passes.map(({ key, atMs }) => `${key} ${Math.floor(atMs)}`),
    waitsMs: () => passes.slice(1).map(({ atMs }, index) => Math.floor(atMs - (passes[index]?.atMs ?? 0))),
    run(seconds: number): void {
      kernel.settle();
      kernel.runUntil(kernel.nowUs + seconds * 1_000_000);
    },
  };
}

test('the wait after a failure doubles from 5 ms, and never exceeds 1,000 s', () => {
  const { queue, run, waitsMs } = started((pass) => (pass <= 21 ? retry('broken') : done({})));
  queue.add('a', ctx);
  run(100_000);
  expect(waitsMs()).toEqual([
    ...Array.from({ length: 18 }, (_, failures) => 5 * 2 ** failures),
    1_000_000,
    1_000_000,
    1_000_000,
  ]);
});

test('a queue with its own delays begins with the first and stops at the longest', () => {
  const { queue, run, waitsMs } = started((pass) => (pass <= 5 ? retry('broken') : done({})), {
    firstMs: 100,
    maxMs: 500,
  });
  queue.add('a', ctx);
  run(10);
  expect(waitsMs()).toEqual([100, 200, 400, 500, 500]);
});

test('a pass that succeeds resets the failures of its key, also if it asks for another pass', () => {
  const outcomes = [retry('1'), retry('2'), requeueAfter(3000, {}), retry('3')];
  const { queue, run, waitsMs } = started((pass) => outcomes[pass - 1] ?? done({}));
  queue.add('a', ctx);
  run(0.01);
  expect([queue.failures('a'), queue.failures('b')]).toEqual([2, 0]);
  run(10);
  expect(waitsMs()).toEqual([5, 10, 3000, 5]);
  expect(queue.failures('a')).toBe(0);
});

test.each([
  [21_000, false],
  [21_001, true],
])('while a failed key waits %d ms, the cluster is idle: %s', (firstMs, isIdle) => {
  const { kernel, queue } = started(undefined, { firstMs, maxMs: 60_000 });
  queue.addRateLimited('a', ctx);
  expect(kernel.idle).toBe(isIdle);
});

test('a delayed key with a background cause lets the cluster be idle', () => {
  const { kernel, queue } = started();
  queue.addAfter('a', 10, { span: 0, background: true });
  expect(kernel.idle).toBe(true);
});

test('the earliest of several delays of a key counts, and a delay of 0 adds it at once', () => {
  const { queue, run, passes } = started();
  for (const delayMs of [300, 100, 200]) queue.addAfter('a', delayMs, ctx);
  queue.addAfter('b', 0, ctx);
  expect(queue.length).toBe(1);
  run(1);
  queue.addAfter('a', 500, ctx);
  run(1);
  expect(passes()).toEqual(['b 0', 'a 100', 'a 1500']);
});

test('a pass cancels the delay of its key, so that a later delay can follow', () => {
  const { queue, run, passes } = started((pass) => (pass === 1 ? requeueAfter(700, {}) : done({})));
  queue.addAfter('a', 100, ctx);
  queue.add('a', ctx);
  run(1);
  expect(passes()).toEqual(['a 0', 'a 700']);
});

test('thousands of keys leave the queue once each, in their order', () => {
  const { queue, run, passes } = started();
  const keys = Array.from({ length: 2500 }, (_, index) => String(index));
  for (const key of keys) queue.add(key, ctx);
  run(1);
  expect(passes().map((pass) => pass.split(' ')[0])).toEqual(keys);
  expect(queue.length).toBe(0);
});

test('the trace has the report of each pass, and says why a failed one is repeated', () => {
  const status = { apiVersion: 'v1', kind: 'Status', metadata: {}, status: 'Failure', code: 409 } as const;
  const outcomes = [
    retry({ ...status, reason: 'Conflict', message: 'it changed' }, nothingToDo),
    retry({ ...status, reason: 'Conflict' }),
    retry(status),
  ];
  const { kernel, queue, run } = started((pass) => outcomes[pass - 1] ?? done(nothingToDo));
  queue.add('a', ctx);
  run(1);
  const passes = [...kernel.trace.between(0, kernel.nowUs, false)].filter(({ kind }) => kind === 'reconcile');
  expect(passes.map(({ object, end }) => `${object}: ${spanTexts(end).decided}`)).toEqual([
    'things/a: nothing to do; try again, because it changed',
    'things/a: try again, because Conflict',
    'things/a: try again, because code 409',
    'things/a: nothing to do',
  ]);
});

test('a key can wait again after its wait has ended', () => {
  const { queue, run, passes } = started();
  for (let round = 0; round < 2; round++) {
    queue.addAfter('a', 500, ctx);
    run(1);
  }
  expect(passes()).toEqual(['a 500', 'a 1500']);
});

test('a loop reconciles as many keys at once as it has workers', () => {
  const kernel = createKernel({ seed: 1 });
  const begun: string[] = [];
  const run = (sim: Sim): void => {
    const queue = createWorkQueue(sim);
    startReconcileLoop(sim, {
      queue,
      workers: 2,
      nameOf: (key) => `things/${key}`,
      *reconcile(_, key) {
        begun.push(key);
        yield* sleep(sim, 1000);
        return done({});
      },
    });
    for (const key of ['a', 'b', 'c']) queue.add(key, ctx);
  };
  kernel.start(kernel.machine('m', '10.0.0.1'), { name: 'p', run });
  kernel.runUntil(500_000);
  expect(begun).toEqual(['a', 'b']);
});
