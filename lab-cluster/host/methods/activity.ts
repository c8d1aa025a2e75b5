// Counts the steps of each component in each of the last 60 seconds of virtual time.
import { defineMethod } from './method.ts';

const SECONDS = 60;
const SECOND_US = 1_000_000;
/** The server counts a request already, and the receiver of a watch event counts its own work. */
const UNCOUNTED = new Set(['watch', 'request', 'input']);

export const activity = defineMethod({
  name: 'activity',
  params: {},
  /** The oldest second comes first. */
  run({ cluster }): readonly { readonly component: string; readonly counts: readonly number[] }[] {
    const { trace, nowUs } = cluster.parts.kernel;
    const fromUs = nowUs - SECONDS * SECOND_US;
    const rows = new Map<string, number[]>();
    for (const background of [false, true]) {
      for (const { kind, component, startUs } of trace.between(Math.max(0, fromUs), nowUs, background)) {
        const second = Math.min(SECONDS - 1, Math.floor((startUs - fromUs) / SECOND_US));
        if (UNCOUNTED.has(kind) || second < 0) continue;
        const counts = rows.get(component) ?? new Array<number>(SECONDS).fill(0);
        counts[second] = (counts[second] ?? 0) + 1;
        rows.set(component, counts);
      }
    }
    return [...rows].map(([component, counts]) => ({ component, counts }));
  },
});
