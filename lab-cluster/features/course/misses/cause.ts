// Adds to a missed goal why the object behind it does not work. That is too slow for each test of a goal, so only shown results get it.
import type { Cluster } from '../../../cluster/cluster-types.ts';
import type { Miss } from '../check.ts';

/** Only for a learner who may see causes. */
export function withCause<Goal extends { readonly found: string; readonly miss?: Miss }>(goal: Goal, cluster: Cluster): Goal {
  const { found, miss } = goal;
  const why = miss?.suspect === undefined || miss.cause !== undefined ? undefined : cluster.why(miss.suspect);
  // Without advice, the cluster goes on by itself.
  if (why?.isProblem !== true || why.next === '' || found.includes(why.because)) return goal;
  // The starting state may have stopped the process, and not the learner.
  const cause = why.text.replace(/\byou killed ([^.,;]+)/, '$1 is stopped');
  return { ...goal, found: `${found} ${cause}`, miss: { ...miss, cause } };
}
