// A token bucket in virtual time, with which clients limit their requests to the API server.
// Models golang.org/x/time/rate as client-go's flowcontrol uses it.
import type { Sim, Task } from '../../base/sim/sim.ts';
import { sleep } from '../../base/sim/task.ts';

export interface RateLimiter {
  /** Takes a token. If there is none, waits for one, after all earlier callers. */
  take(): Task<void>;
  /** Takes a token if one is available now. */
  tryTake(): boolean;
}

export interface RateLimits {
  /** Tokens per second. */
  readonly qps: number;
  /** Number of tokens in a full bucket. */
  readonly burst: number;
}

export function createRateLimiter(sim: Sim, limits: RateLimits): RateLimiter {
  return new TokenBucket(sim, limits);
}

class TokenBucket implements RateLimiter {
  readonly #sim: Sim;
  readonly #limits: RateLimits;
  #tokens: number;
  #atUs: number;

  constructor(sim: Sim, limits: RateLimits) {
    this.#sim = sim;
    this.#limits = limits;
    this.#tokens = limits.burst;
    this.#atUs = sim.clock.nowUs;
  }

  *take(): Task<void> {
    this.#refill();
    // A negative count reserves a future token, so the next caller waits longer.
    this.#tokens -= 1;
    if (this.#tokens < 0) yield* sleep(this.#sim, (-this.#tokens / this.#limits.qps) * 1000);
  }

  tryTake(): boolean {
    this.#refill();
    if (this.#tokens < 1) return false;
    this.#tokens -= 1;
    return true;
  }

  #refill(): void {
    const { nowUs } = this.#sim.clock;
    this.#tokens = Math.min(this.#limits.burst, this.#tokens + ((nowUs - this.#atUs) / 1e6) * this.#limits.qps);
    this.#atUs = nowUs;
  }
}
