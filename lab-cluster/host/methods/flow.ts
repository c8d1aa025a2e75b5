// Returns the numbered steps of an episode, by its root span.
import type { Flow } from '../../pictures/flow-types.ts';
import type { Cluster } from '../../cluster/cluster-types.ts';
import { flowOf } from '../../cluster/observe/observe-flow.ts';
import { flag, optional, whole } from './checks.ts';
import { defineMethod } from './method.ts';

/**
 * The view asks again and again while an action runs. A flow that is read from more spans than this is reused for a
 * while.
 */
const MANY_SPANS = 5000;
/** Deriving a flow then takes a twentieth of the worker's time at most. */
const REUSE_FACTOR = 20;

/**
 * A derivation that takes this long makes the picture stutter. While the action runs, it is repeated only after
 * `LONG_REUSE_MS`.
 */
const STUTTER_MS = 100;
const LONG_REUSE_MS = 30_000;

const costly = new WeakMap<Cluster, { readonly key: string; readonly flow: Flow; readonly untilMs: number }>();

export const flow = defineMethod({
  name: 'flow',
  params: { root: whole, everyMessage: optional(flag) },
  run: ({ cluster, platform, pace }, { root, everyMessage }) => {
    // An idle or paused cluster gets its newest steps at once. Quiet time counts, because it shows that an action is
    // stuck.
    const key = `${root} ${everyMessage} ${(cluster.idle || pace.paused) && [cluster.parts.kernel.trace.nextForeground, cluster.nowUs].join()}`;
    const known = costly.get(cluster);
    const startMs = platform.nowMs();
    if (known?.key === key && startMs < known.untilMs) return known.flow;
    const derived = flowOf(cluster, root, { everyMessage });
    const tookMs = platform.nowMs() - startMs;
    const isLarge = cluster.parts.kernel.trace.nextForeground - root > 2 * MANY_SPANS;
    if (isLarge)
      costly.set(cluster, {
        key,
        flow: derived,
        untilMs: startMs + Math.max(tookMs * REUSE_FACTOR, tookMs < STUTTER_MS ? 0 : LONG_REUSE_MS),
      });
    return derived;
  },
});
