// Remembers how much CPU time was used in the last windows of time, for programs that ask for an average. It needs no
// events.
import type { Micros } from '../../base/sim/sim.ts';

/** The interval at which metrics servers read what containers use. */
export const WINDOW_US = 15_000_000;
/** Observers of the past read the older ones. */
const MAX_WINDOWS = 40;

export class UsageMeter {
  /** By the number of the window. */
  readonly #used = new Map<number, number>();
  #forgotten = -Infinity;

  /** Adds the use of a time span, which may still last. */
  add(fromUs: Micros, toUs: Micros, usedUs: number): void {
    const first = Math.floor(fromUs / WINDOW_US);
    const last = Math.max(first, Math.ceil(toUs / WINDOW_US) - 1);
    for (let window = first; window <= last; window++) {
      const partUs = Math.min(toUs, (window + 1) * WINDOW_US) - Math.max(fromUs, window * WINDOW_US);
      const share = toUs > fromUs ? partUs / (toUs - fromUs) : 1;
      if (!this.#used.has(window)) this.#forgetBefore(first - MAX_WINDOWS);
      this.#used.set(window, (this.#used.get(window) ?? 0) + usedUs * share);
    }
  }

  /** The use of the whole window that ended last. */
  lastWindowUs(nowUs: Micros): number {
    return this.#used.get(Math.floor(nowUs / WINDOW_US) - 1) ?? 0;
  }

  /** The average of that window, at any instant. Undefined if the window is forgotten. */
  millicoresAt(atUs: Micros): number | undefined {
    return Math.floor(atUs / WINDOW_US) - 1 <= this.#forgotten
      ? undefined
      : Math.ceil((this.lastWindowUs(atUs) * 1000) / WINDOW_US);
  }

  #forgetBefore(first: number): void {
    for (const window of this.#used.keys()) {
      if (window >= first) return;
      this.#used.delete(window);
      this.#forgotten = window;
    }
  }
}
