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

export function createRateLimiter(sim: Sim, { qps, burst }: RateLimits): RateLimiter {
  let tokens = burst;
  let atUs = sim.clock.nowUs;
  const refill = (): void => {
    const now = sim.clock.nowUs;
    tokens = Math.min(burst, tokens + ((now - atUs) / 1e6) * qps);
    atUs = now;
  };
  return {
    *take() {
      refill();
      // A negative count reserves a future token, so the next caller waits longer.
      tokens -= 1;
      if (tokens < 0) yield* sleep(sim, (-tokens / qps) * 1000);
    },
    tryTake() {
      refill();
      if (tokens < 1) return false;
      tokens -= 1;
      return true;
    },
  };
}
