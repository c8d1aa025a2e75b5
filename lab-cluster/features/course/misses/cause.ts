// Adds to a missed goal why the object behind it does not work. That is too slow for each test of a goal, so only shown
// results get it.
import type { Cluster } from '../../../cluster/cluster-types.ts';
import type { Miss } from '../check.ts';
import { hasFinding } from '../../../explain/judge/why-types.ts';

/** Only for a learner who may see causes. */
export function withCause<Goal extends { readonly found: string; readonly miss?: Miss }>(
  goal: Goal,
  cluster: Cluster,
): Goal {
  const { found, miss } = goal;
  const why = miss?.suspect === undefined || miss.cause !== undefined ? undefined : cluster.why(miss.suspect);
  if (why === undefined || !hasFinding(why) || why.standing === 'transient') return goal;
  // The goal's own text says where its request ended.
  if (why.standing === 'past' && why.cause?.mistake === undefined) return goal;
  return { ...goal, found: `${found} ${why.text}`, miss: { ...miss, cause: why.text } };
}
