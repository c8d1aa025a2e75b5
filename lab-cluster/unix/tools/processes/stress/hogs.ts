// Workers that use CPU time and memory, for the programs that put load on a machine. They need few events.
import type { Task } from '../../../../base/sim/sim.ts';
import type { Process, Program } from '../../../program.ts';

/** How long a worker computes before it looks again at what it should do. */
const ROUND_MS = 500;
/** To get a megabyte of memory from the kernel and write to each of its pages. */
const TOUCH_MS = 0.2;
const MEGABYTE = 1024 * 1024;
/** The share of its time in which a worker that waits for a disk computes. */
const DISK_SHARE = 0.1;

/** `share`: the part of the time in which it computes. */
export function cpuHog(share = 1): Program {
  return function* hog(process) {
    for (;;) {
      yield* process.compute(ROUND_MS * share);
      if (share < 1) yield* process.sleep(ROUND_MS * (1 - share));
    }
  };
}

/** Simplified: writes nothing to the disk. */
export const diskHog = cpuHog(DISK_SHARE);

export interface MemoryHog {
  readonly bytes: number;
  /**
   * How long it keeps the memory before it gives it back and takes it again. Undefined: it never stops writing to it.
   */
  readonly hangMs?: number;
}

export function memoryHog({ bytes, hangMs }: MemoryHog): Program {
  return function* hog(process) {
    for (;;) {
      yield* process.useMemory(bytes);
      yield* process.compute(hangMs === undefined ? ROUND_MS : (bytes / MEGABYTE) * TOUCH_MS);
      if (hangMs !== undefined) yield* process.sleep(hangMs);
    }
  };
}

/**
 * Waits until the time is over or a worker has ended, then ends the others. Returns the worker that ended by itself.
 */
export function* superviseHogs(
  process: Process,
  hogs: readonly Program[],
  timeoutMs: number,
): Task<{ readonly pid: number; readonly signal: number } | undefined> {
  const { clock } = process.system;
  const endUs = clock.nowUs + timeoutMs * 1000;
  const workers = hogs.map((hog) => process.fork(hog));
  let isStopped = false;
  process.onSignal('CHLD', () => {});
  process.onSignal('INT', () => (isStopped = true));
  while (!isStopped && clock.nowUs < endUs && workers.every(({ isRunning }) => isRunning)) {
    yield* process.sleep((endUs - clock.nowUs) / 1000);
  }
  const ended = workers.find(({ isRunning }) => !isRunning);
  const code = ended === undefined ? 0 : yield* ended.wait();
  for (const { pid, isRunning } of workers) if (isRunning) process.system.kill(pid, 'KILL', process);
  return ended === undefined ? undefined : { pid: ended.pid, signal: code - 128 };
}
