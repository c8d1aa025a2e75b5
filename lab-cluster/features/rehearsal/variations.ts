// The values that a rehearsal tries for what no manifest states. They are plausible, and not measured on any cluster.
import type { Variation } from './rehearsal-types.ts';

/** Late rules would hide a slow start, because they also add a new pod late. So different runs have these two. */
const VARIATIONS: readonly Omit<Variation, 'seed'>[] = [
  { timing: { startMs: 300, stopMs: 100, rulesLagMs: 2000, balancerLagMs: 10_000 }, hasWorstPlacement: false },
  { timing: { startMs: 8000, stopMs: 100, rulesLagMs: 0, balancerLagMs: 0 }, hasWorstPlacement: true },
  { timing: { startMs: 2000, stopMs: 5000, rulesLagMs: 500, balancerLagMs: 3000 }, hasWorstPlacement: false },
];

/** kube-proxy syncs at most once a second, and its watch takes a moment. */
export const SYNC_MS = 1200;

export function variationsFrom(firstSeed: number): readonly Variation[] {
  return VARIATIONS.map((variation, index) => ({ seed: firstSeed + index, ...variation }));
}

/** A preStop sleep that outlasts the lags of all variations, rounded up to five seconds. */
export function safeSleepSeconds(way: 'rules' | 'balancer'): number {
  const lags = VARIATIONS.map(({ timing }) => timing.rulesLagMs + (way === 'balancer' ? timing.balancerLagMs : 0));
  return Math.ceil((Math.max(...lags) + SYNC_MS) / 5000) * 5;
}
