// Tests how a fast run treats a server on this computer that has not replied yet, and how far the clock runs ahead for
// clients.
import { expect, test, vi } from 'vitest';
import { bootedCluster } from '../testing/fixtures/boot.ts';
import { Pace } from './pace.ts';

const cluster = bootedCluster({ workers: 1 });

function paced() {
  let [nowMs, next] = [0, undefined as { atMs: number; act: () => void } | undefined];
  const after = (ms: number, act: () => void): (() => void) => {
    next = { atMs: nowMs + ms, act };
    return () => (next = undefined);
  };
  const rethrow = (error: unknown): never => {
    throw error;
  };
  const pace = new Pace(cluster, { nowMs: () => nowMs, dateMs: () => nowMs, after }, () => {}, rethrow);
  const fromUs = cluster.nowUs;
  /** Returns the virtual time that has passed at a real instant. */
  const passedUsAt = (ms: number): number => {
    while (next !== undefined && next.atMs <= ms) {
      const due = next;
      [nowMs, next] = [due.atMs, undefined];
      due.act();
    }
    return cluster.nowUs - fromUs;
  };
  return { pace, passedUsAt };
}

function heldRun() {
  const run = paced();
  run.pace.awaitsReply = () => true;
  void run.pace.runFast(cluster.nowUs + 1_000_000, () => false);
  return run;
}

test('a clock that stays on time gains at most 100 ms in a series of requests, and gives them back', () => {
  const { pace, passedUsAt } = paced();
  pace.staysOnTime = true;
  pace.set({ paused: false });
  let left = 500;
  const send = (): void => {
    const answered = pace.addWaitingClient();
    cluster.apply({ type: 'api', request: { method: 'GET', path: '/version' } }, () => {
      answered();
      if (--left > 0) send();
    });
  };
  send();
  pace.wake();
  expect(passedUsAt(50)).toBeGreaterThan(140_000);
  expect(passedUsAt(50)).toBeLessThanOrEqual(150_000);
  expect(passedUsAt(5000)).toBeLessThanOrEqual(5_000_000);
  expect(left).toBe(0);
});

test('a fast run waits for the reply', () => {
  const { pace, passedUsAt } = heldRun();
  expect(passedUsAt(100)).toBe(0);
  pace.awaitsReply = () => false;
  expect(passedUsAt(200)).toBe(1_000_000);
});

test('a fast run goes on after five seconds without the reply', () => {
  const { passedUsAt } = heldRun();
  expect([passedUsAt(4900), passedUsAt(5100)]).toEqual([0, 1_000_000]);
});

test('a fast run goes on while a client waits', () => {
  const { pace, passedUsAt } = heldRun();
  pace.addWaitingClient();
  expect(passedUsAt(100)).toBe(1_000_000);
});

test('runs ahead without real time, and keeps the lead', () => {
  const { pace, passedUsAt } = paced();
  const done = vi.fn();
  pace.set({ paused: false });
  pace.runAhead(50_000, done);
  expect(passedUsAt(0)).toBe(50_000);
  pace.runAhead(50_000, done);
  expect(passedUsAt(0)).toBe(100_000);
  expect(done).toHaveBeenCalledTimes(2);
});

test.each([{ paused: true }, { paused: false, speed: 0.1 }] as const)('does not run ahead with %o', (change) => {
  const { pace, passedUsAt } = paced();
  const done = vi.fn();
  pace.set(change);
  pace.runAhead(50_000, done);
  expect(done).toHaveBeenCalledOnce();
  expect(passedUsAt(0)).toBe(0);
});

test('stops running ahead at a breakpoint, and lets the caller continue', () => {
  const { pace, passedUsAt } = paced();
  const done = vi.fn();
  pace.set({ paused: false });
  pace.afterEvent = () => true;
  cluster.apply({ type: 'api', request: { method: 'GET', path: '/version' } });
  pace.runAhead(50_000, done);
  expect(passedUsAt(100)).toBeLessThan(50_000);
  expect(pace.paused).toBe(true);
  expect(done).toHaveBeenCalledOnce();
});
