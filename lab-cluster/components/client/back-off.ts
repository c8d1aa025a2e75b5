// Exponential back-off for each key. The caller passes the current time.
// Models staging/src/k8s.io/client-go/util/flowcontrol/backoff.go.
import type { Micros } from '../../base/sim/sim.ts';

interface Entry {
  readonly delayMs: number;
  readonly updatedUs: Micros;
}

export class BackOff {
  readonly #firstMs: number;
  readonly #maxMs: number;
  readonly #expiryMs: number;
  readonly #entries = new Map<string, Entry>();

  constructor(firstMs: number, maxMs: number, expiryMs = maxMs * 2) {
    this.#expiryMs = expiryMs;
    this.#firstMs = firstMs;
    this.#maxMs = maxMs;
  }

  /** The current delay, or 0. */
  delayMs(key: string): number {
    return this.#entries.get(key)?.delayMs ?? 0;
  }

  /** Doubles the delay and starts it at `nowUs`. `eventUs` is the time of the failure. */
  next(key: string, eventUs: Micros, nowUs: Micros): void {
    const entry = this.#entries.get(key);
    const delayMs =
      entry === undefined || this.#expired(entry, eventUs) ? this.#firstMs : Math.min(entry.delayMs * 2, this.#maxMs);
    this.#entries.set(key, { delayMs, updatedUs: nowUs });
  }

  /** Whether less than the delay has passed since `eventUs`. */
  isWaitingSince(key: string, eventUs: Micros, nowUs: Micros): boolean {
    const entry = this.#entries.get(key);
    return entry !== undefined && !this.#expired(entry, eventUs) && nowUs - eventUs < entry.delayMs * 1000;
  }

  /** Whether less than the delay has passed since the last call of `next`. */
  isWaiting(key: string, nowUs: Micros): boolean {
    const entry = this.#entries.get(key);
    return entry !== undefined && !this.#expired(entry, nowUs) && nowUs - entry.updatedUs < entry.delayMs * 1000;
  }

  forget(key: string): void {
    this.#entries.delete(key);
  }

  /** Deletes the expired entries, for callers whose keys change all the time. */
  clean(nowUs: Micros): void {
    for (const [key, entry] of this.#entries) if (this.#expired(entry, nowUs)) this.#entries.delete(key);
  }

  #expired(entry: Entry, eventUs: Micros): boolean {
    return eventUs - entry.updatedUs > this.#expiryMs * 1000;
  }
}
