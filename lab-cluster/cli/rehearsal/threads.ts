// Starts the threads that play a part of a rehearsal.
import { availableParallelism, totalmem } from 'node:os';
import { Worker } from 'node:worker_threads';
import type { ThreadDemand } from '../../features/rehearsal/rounds.ts';
import type { Played, Player } from '../../features/rehearsal/run/play.ts';

/** The computer must have so much memory for each thread, and the heap of a further thread stays below it. */
const THREAD_MIB = 1536;
/** Most objects of a run die young. With more room, fewer of them are copied. */
const YOUNG_MIB = 96;

/** The threads beside the main one. A container's limit of memory is 0 or undefined if it has none. */
export function helperCount(
  { worthwhile, usable }: ThreadDemand,
  cores: number,
  memoryLimits: readonly (number | undefined)[],
): number {
  // V8's compiler and garbage collector already use much of a second core, so only a long rehearsal gains from a thread
  // there.
  if (cores === 2 && worthwhile < 3) return 0;
  const wanted = Math.max(worthwhile, Math.min(usable, cores - 2));
  const bytes = Math.min(...memoryLimits.map((limit) => limit || Infinity));
  return Math.max(0, Math.min(wanted, cores - 1, Math.floor(bytes / 2 ** 20 / THREAD_MIB) - 1));
}

export class Threads {
  readonly #workers: Worker[] = [];
  readonly #script: string;
  readonly #warn: (line: string) => void;

  /** In a thread, `script` answers each order with its result. */
  constructor(script: string, warn: (line: string) => void) {
    this.#script = script;
    this.#warn = warn;
  }

  start(demand: ThreadDemand, workerData: unknown): readonly Player[] {
    const length = helperCount(demand, availableParallelism(), [totalmem(), process.constrainedMemory()]);
    return Array.from({ length }, () => this.add(workerData));
  }

  /** If the thread fails, all its open and later orders are rejected. */
  add(workerData: unknown): Player {
    const resourceLimits = { maxOldGenerationSizeMb: THREAD_MIB - YOUNG_MIB, maxYoungGenerationSizeMb: YOUNG_MIB };
    const worker = new Worker(this.#script, { workerData, resourceLimits, execArgv: [] });
    this.#workers.push(worker);
    const waiting: { resolve(played: Played): void; reject(error: Error): void }[] = [];
    let failure: Error | undefined;
    worker.on('message', (played: Played) => waiting.shift()?.resolve(played));
    worker.on('error', (error: Error) => {
      failure = error;
      this.#warn(`warning: a thread has failed, so the rehearsal continues without it: ${error.message}`);
      for (const order of waiting.splice(0)) order.reject(error);
    });
    return (order) =>
      new Promise((resolve, reject) => {
        if (failure !== undefined) return reject(failure);
        waiting.push({ resolve, reject });
        worker.postMessage(order);
      });
  }

  async stop(): Promise<void> {
    await Promise.all(this.#workers.map((worker) => worker.terminate()));
  }
}
