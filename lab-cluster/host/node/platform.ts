// The clock and timers of Node, for `Pace`, and its random numbers for the secrets of clusters.
import { randomBytes } from 'node:crypto';
import { performance } from 'node:perf_hooks';
import type { Platform } from '../pace.ts';

export const nodePlatform: Platform = {
  nowMs: () => performance.now(),
  dateMs: () => Date.now(),
  after: (ms, act) => {
    if (ms === 0) {
      const immediate = setImmediate(act);
      return () => clearImmediate(immediate);
    }
    const timer = setTimeout(act, ms);
    return () => clearTimeout(timer);
  },
};

export function createSecret(): string {
  return randomBytes(32).toString('hex');
}
