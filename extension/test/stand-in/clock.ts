// The time of a test: it stands still while messages and file operations are pending, and then jumps to the next timer.
import files from 'node:fs/promises';
import { syncBuiltinESMExports } from 'node:module';
import { vi } from 'vitest';

const { setTimeout: setRealTimeout } = globalThis;
const NOON_MS = Date.UTC(2026, 5, 1, 12);
/** A promise that needs more of the test's time than this will never settle. */
const MAX_WAIT_MS = 600_000;
/** After this many turns of the event loop, a slow disk gets the processor. */
const MAX_SPINS = 40;

/** Node runs each of these as one job of its thread pool, and doesn't list that as an active resource. */
const { appendFile, cp, readFile, writeFile } = files;
const UNLISTED = { appendFile, cp, readFile, writeFile };
const unlistedJobs = new Set<Promise<unknown>>();

function tracked(start: (...parameters: never[]) => Promise<unknown>): typeof start {
  return (...parameters) => {
    const job: Promise<unknown> = start(...parameters).finally(() => unlistedJobs.delete(job));
    unlistedJobs.add(job);
    return job;
  };
}

export function startClock(): void {
  for (const [name, start] of Object.entries(UNLISTED)) Object.assign(files, { [name]: tracked(start) });
  syncBuiltinESMExports();
  vi.useFakeTimers({
    now: NOON_MS,
    toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval', 'Date', 'performance'],
  });
}

export function stopClock(): void {
  vi.useRealTimers();
  Object.assign(files, UNLISTED);
  syncBuiltinESMExports();
}

/** Resolves when only timers and sockets can cause more work. */
async function untilIdle(): Promise<void> {
  for (let spins = 0; ;) {
    await new Promise((resolve) => (spins > MAX_SPINS ? setRealTimeout(resolve, 1) : setImmediate(resolve)));
    // Lets the promises settle that other callbacks of this turn have resolved.
    await new Promise((resolve) => process.nextTick(resolve));
    const pending = process.getActiveResourcesInfo();
    if (pending.includes('Immediate')) spins = 0;
    else if (unlistedJobs.size > 0 || pending.some((name) => /^(?:FSReq|CloseReq|GetAddrInfoReq)/.test(name))) spins++;
    else return;
  }
}

/** Lets the time pass until the promise has settled, and returns its result. */
export async function finish<T>(work: PromiseLike<T>): Promise<T> {
  let isSettled = false;
  const settle = (): boolean => (isSettled = true);
  work.then(settle, settle);
  const limitMs = performance.now() + MAX_WAIT_MS;
  for (await untilIdle(); !isSettled; await untilIdle()) {
    if (vi.getTimerCount() === 0 || performance.now() > limitMs) throw new Error('The work never ends');
    vi.advanceTimersToNextTimer();
  }
  return work;
}

export function passTime(ms: number): Promise<void> {
  return finish(new Promise((resolve) => setTimeout(resolve, ms)));
}

/**
 * For work that waits for a socket or for the thread pool, which `untilIdle` cannot see. The time stands still
 * meanwhile.
 */
export async function finishOutside<T>(work: PromiseLike<T>): Promise<T> {
  const result = await work;
  await untilIdle();
  return result;
}
