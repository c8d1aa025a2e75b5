// Checks that, after all killed processes were restarted, no controller reconciles the same object again and again.
import type { Cluster } from '../../index.ts';
import type { CheckerFactory } from './checker.ts';

const WINDOW_US = 60_000_000;
/** Passes a minute. Retries with back-off stay below this. */
const MAX_PASSES = 12;

/** Returns the controllers that reconciled the same object too often in the last minute. */
export function busyControllers(cluster: Cluster): string[] {
  const passes = new Map<string, number>();
  for (const background of [false, true]) {
    for (const { kind, component, object } of cluster.spans(
      cluster.nowUs - WINDOW_US,
      cluster.nowUs,
      Number.POSITIVE_INFINITY,
      background,
    )) {
      const pass = `${component} on ${object}`;
      if (kind === 'reconcile') passes.set(pass, (passes.get(pass) ?? 0) + 1);
    }
  }
  return [...passes]
    .filter(([, count]) => count > MAX_PASSES)
    .map(([pass, count]) => `${pass}: ${count} passes in a minute`);
}

export const idle: CheckerFactory = () => ({
  name: 'controllers are idle after all killed processes were restarted',
  onSettled: ({ cluster }) => busyControllers(cluster),
});
