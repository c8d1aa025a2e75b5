// A queue of keys for a controller. A key is queued once, only one worker has it at a time, and failed keys wait longer
// each time.
// Models staging/src/k8s.io/client-go/util/workqueue.
import { merged } from '../../base/sim/further-causes.ts';
import type { Context, Sim, Task, Timer } from '../../base/sim/sim.ts';
import { sleep } from '../../base/sim/task.ts';
import { QueueRecorder, type Turn } from './queue-records.ts';

export interface WorkItem {
  readonly key: string;
  /** The first cause of this pass. Later ones for the same key are its further causes. */
  readonly ctx: Context;
  /** For observers. The worker notes its pass here. */
  readonly turn: Turn;
}

export interface WorkQueue {
  add(key: string, ctx: Context): void;
  /**
   * Adds a key after a delay. If the key is already waiting, the earlier time counts. Taking the key cancels the wait.
   * The timer is a background timer if the cause is background work or `waiting` says so.
   */
  addAfter(key: string, delayMs: number, ctx: Context, waiting?: 'foreground' | 'background'): void;
  /**
   * Adds a key after 5 ms, 10 ms, 20 ms, … 1000 s, or other `RetryDelays`, depending on its failures since the last
   * `forget`.
   */
  addRateLimited(key: string, ctx: Context): void;
  /** Resets the failures of a key after a success, so that its next delay is 5 ms again. */
  forget(key: string): void;
  /** Number of failures since the last `forget`. */
  failures(key: string): number;
  /** Waits for the next key. The caller must call `done` afterwards. */
  take(): Task<WorkItem>;
  done(key: string): void;
  /** Number of keys that are ready to be taken. */
  readonly length: number;
}

/** Time until a worker takes a ready key. */
const pickUpMs = 0.2;
/** A longer wait after a failure is background work, so that the cluster can be idle. */
const foregroundMostMs = 21_000;

/** The delay after the first failure, which doubles with each further one, and the longest delay. */
export interface RetryDelays {
  readonly firstMs: number;
  readonly maxMs: number;
}

const usualDelays: RetryDelays = { firstMs: 5, maxMs: 1_000_000 };

export function createWorkQueue(sim: Sim, delays: RetryDelays = usualDelays): WorkQueue {
  return new KeyQueue(sim, delays);
}

interface Waiting {
  readonly atUs: number;
  readonly timer: Timer;
  ctx: Context;
}

class KeyQueue implements WorkQueue {
  readonly #sim: Sim;
  readonly #delays: RetryDelays;
  readonly #records: QueueRecorder;
  /** Keys that need a pass, with its cause. */
  readonly #dirty = new Map<string, Context>();
  readonly #processing = new Set<string>();
  readonly #failures = new Map<string, number>();
  readonly #waiting = new Map<string, Waiting>();
  /** The `resume` functions of idle workers. */
  readonly #idle: ((item: unknown) => void)[] = [];
  #ready: string[] = [];
  #readyFrom = 0;

  constructor(sim: Sim, delays: RetryDelays) {
    this.#sim = sim;
    this.#delays = delays;
    this.#records = new QueueRecorder(sim);
  }

  get length(): number {
    return this.#ready.length - this.#readyFrom;
  }

  add(key: string, ctx: Context): void {
    this.#records.turnOf(key, ctx.span).queuedUs ??= this.#sim.clock.nowUs;
    const known = this.#dirty.get(key);
    if (known !== undefined) {
      // A foreground cause explains the pass better than a heartbeat that came first.
      this.#dirty.set(key, known.background && !ctx.background ? merged(ctx, known) : merged(known, ctx));
      return;
    }
    this.#dirty.set(key, ctx);
    if (this.#processing.has(key)) return;
    this.#ready.push(key);
    this.#wake();
  }

  addAfter(
    key: string,
    delayMs: number,
    ctx: Context,
    wait: 'foreground' | 'background' = 'foreground',
    failures = 0,
  ): void {
    if (delayMs <= 0) return this.add(key, ctx);
    const { clock } = this.#sim;
    const delayUs = Math.round(delayMs * 1000);
    const atUs = clock.nowUs + delayUs;
    const turn = this.#records.turnOf(key, ctx.span);
    const known = this.#waiting.get(key);
    if (known !== undefined && known.atUs <= atUs) {
      known.ctx = merged(known.ctx, ctx);
      return;
    }
    known?.timer.cancel();
    const replaced = turn.wait?.replaced ?? turn.wait;
    turn.wait = { reason: failures > 0 ? 'back-off' : 'timer', sinceUs: clock.nowUs, dueUs: atUs, failures, replaced };
    const timer = clock.after(delayUs, ctx.background || wait === 'background', () => {
      this.#waiting.delete(key);
      this.add(key, waiting.ctx);
    });
    const waiting: Waiting = { atUs, timer, ctx };
    this.#waiting.set(key, waiting);
  }

  // Simplified: upstream also limits all keys together to 10 retries per second.
  addRateLimited(key: string, ctx: Context): void {
    const count = this.#failures.get(key) ?? 0;
    this.#failures.set(key, count + 1);
    const delayMs = Math.min(this.#delays.firstMs * 2 ** count, this.#delays.maxMs);
    this.addAfter(key, delayMs, ctx, delayMs > foregroundMostMs ? 'background' : 'foreground', count + 1);
  }

  forget(key: string): void {
    this.#failures.delete(key);
  }

  failures(key: string): number {
    return this.#failures.get(key) ?? 0;
  }

  *take(): Task<WorkItem> {
    this.#records.workingUs ??= this.#sim.clock.nowUs;
    for (;;) {
      if (this.length === 0) yield (resume) => this.#idle.push(resume);
      const next = this.#dirty.get(this.#ready[this.#readyFrom] ?? '');
      if (next === undefined) continue;
      // During this time informers receive what the last pass wrote.
      yield* sleep(this.#sim, pickUpMs, next.background);
      if (this.length > 0) return this.#pop();
    }
  }

  done(key: string): void {
    this.#processing.delete(key);
    if (!this.#dirty.has(key)) return;
    this.#ready.push(key);
    this.#wake();
  }

  #pop(): WorkItem {
    const key = this.#ready[this.#readyFrom++] as string;
    if (this.#readyFrom > 1024 && this.#readyFrom * 2 > this.#ready.length) {
      this.#ready = this.#ready.slice(this.#readyFrom);
      this.#readyFrom = 0;
    }
    const ctx = this.#dirty.get(key) as Context;
    this.#dirty.delete(key);
    this.#processing.add(key);
    // Cancel the timer, because this pass decides again when the key is due.
    this.#waiting.get(key)?.timer.cancel();
    this.#waiting.delete(key);
    return { key, ctx, turn: this.#records.close(key, this.#sim.clock.nowUs, ctx) };
  }

  /**
   * Wakes an idle worker for each ready key. Workers take the keys a little later, so the pass also covers causes added
   * meanwhile.
   */
  #wake(): void {
    for (let keys = this.length; keys > 0 && this.#idle.length > 0; keys--) this.#idle.shift()?.(undefined);
  }
}
