// The CPU time of a container. Busy processes share its limit, and wait in virtual time for what they use.
import type { Clock, Timer } from '../../base/sim/sim.ts';
import { CpuPool, type CpuUser } from './cpu-pool.ts';
import { UsageMeter } from './usage-meter.ts';

/** A process waits for its CPU time only when it owes this much. So a short command needs no event. */
export const SLICE_US = 20_000;

/**
 * Simplified: a step costs 2 µs and a new process 1 ms, but more in a container that has been busy for a while. So
 * short computations take about as long as on a real machine, and an endless loop takes little real time.
 */
const STEP_US = { first: 2, most: 250 };
const START_US = { first: 1000, most: 10_000 };
/** Containers with less recent CPU time pay the first price, those with more the highest one. */
const QUICK_US = 200_000;
const SLOW_US = 3_000_000;
/** The share of the limit that a container may always use without counting as busy. */
const FREE_SHARE = 0.05;
/**
 * Later processes of the same instant wait for the CPU first. Otherwise processes that only start others would stop the
 * clock.
 */
const MAX_STARTS_AT_ONCE = 4096;
/** As for a container without a request. */
const MIN_WEIGHT = 2;

export interface CpuOptions {
  readonly limit: number;
  readonly background: boolean;
  /** The CPUs of the machine. Without it, no other container needs them. */
  readonly pool?: CpuPool;
  readonly weight?: number;
}

export class Cpu implements CpuUser {
  limit: number;
  weight: number;
  readonly #clock: Clock;
  readonly #background: boolean;
  readonly #pool: CpuPool;
  readonly meter = new UsageMeter();
  /** For observers: the time in which the limit held busy processes back. */
  readonly throttled = new UsageMeter();
  /** Number of processes that use CPU time now. */
  busy = 0;
  /** What all processes have used, also those that ended. */
  usedUs = 0;
  stepUs = STEP_US.first;
  #recentUs = 0;
  #recentAtUs = 0;
  #starts = { atUs: 0, count: 0 };

  constructor(clock: Clock, { limit, background, weight = MIN_WEIGHT, pool = new CpuPool(limit) }: CpuOptions) {
    this.#clock = clock;
    this.limit = limit;
    this.weight = Math.max(weight, MIN_WEIGHT);
    this.#background = background;
    this.#pool = pool;
  }

  get demand(): number {
    return Math.min(this.busy, this.limit);
  }

  /** What the container used in the last whole window of time. */
  get lastWindowUs(): number {
    return this.meter.lastWindowUs(this.#clock.nowUs);
  }

  /** The CPU time to start a process now. */
  startUs(): number {
    if (this.#starts.atUs !== this.#clock.nowUs) this.#starts = { atUs: this.#clock.nowUs, count: 0 };
    const us = this.#price(START_US);
    return ++this.#starts.count > MAX_STARTS_AT_ONCE ? SLICE_US : us;
  }

  /** Counts CPU time for which no process waits. */
  count(us: number): void {
    const { nowUs } = this.#clock;
    this.usedUs += us;
    this.meter.add(nowUs, nowUs, us);
  }

  /**
   * Calls `act` when a process has had `us` of CPU time, of which `stepsUs` were for steps. The timer's `cancel` gives
   * the CPU back.
   */
  use(us: number, stepsUs: number, act: () => void): Timer {
    const { nowUs } = this.#clock;
    this.#recentUs += stepsUs;
    this.stepUs = this.#price(STEP_US);
    this.busy++;
    this.#pool.users.add(this);
    let isBusy = true;
    const finish = (): void => {
      if (isBusy) this.busy--;
      if (this.busy === 0) this.#pool.users.delete(this);
      isBusy = false;
    };
    const part = this.#pool.partOf(this);
    const durationUs = Math.ceil((us * this.busy) / part);
    if (part === this.limit && this.busy > part) this.throttled.add(nowUs, nowUs + durationUs, durationUs / this.busy);
    this.usedUs += us;
    this.meter.add(nowUs, nowUs + durationUs, us);
    const timer = this.#clock.after(durationUs, this.#background, () => {
      finish();
      act();
    });
    return {
      cancel: () => {
        finish();
        timer.cancel();
      },
    };
  }

  #price({ first, most }: { readonly first: number; readonly most: number }): number {
    const { nowUs } = this.#clock;
    this.#recentUs = Math.max(0, this.#recentUs - (nowUs - this.#recentAtUs) * this.limit * FREE_SHARE);
    this.#recentAtUs = nowUs;
    const part = Math.min(1, Math.max(0, (this.#recentUs - QUICK_US) / (SLOW_US - QUICK_US)));
    return Math.round(first + part * (most - first));
  }
}
