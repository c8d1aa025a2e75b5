// Says why each node rejected a pod, as typed facts: the taint, the term, the amounts, or the pod that is in the way.
// The facts are derived from the recorded inputs of a decision when an observer asks, so they cost the scheduler
// nothing.
import { slot } from '../../base/sim/machine.ts';
import type { Micros, Sim } from '../../base/sim/sim.ts';
import { type DecisionDetail, isDecisionDetail } from './explain.ts';
import { checkWithNominated, prepareFilters, type Trial, withChange } from './filters.ts';
import type { CycleInput } from './framework.ts';
import { podsOf } from './node-info.ts';
import type { RejectedNode, RejectionFact } from './rejection-types.ts';
import { nodesNamed, nodesOf } from './snapshot.ts';

interface FailedAttempt {
  readonly detail: DecisionDetail;
  readonly atUs: Micros;
}

const UNKNOWN: RejectionFact = { type: 'other' };

/**
 * The newest failed attempt for each pod that still waits, by UID. It outlasts the trace, and only observers read it.
 */
export function failedAttempts({ surroundings }: Pick<Sim, 'surroundings'>): Map<string, FailedAttempt> {
  return slot(surroundings, 'failed scheduling attempts', () => new Map<string, FailedAttempt>());
}

/** Screens ask again and again about the same decision, and the search takes long in a large cluster. */
const explained = new WeakMap<DecisionDetail, readonly RejectedNode[]>();

/** Empty if the detail is not from a scheduling decision, or if a node accepted the pod. */
export function rejectionsIn(detail: unknown): readonly RejectedNode[] {
  if (!isDecisionDetail(detail)) return [];
  const rejected = explained.get(detail) ?? rejectedNodes(detail);
  explained.set(detail, rejected);
  return rejected;
}

/** A pod that names its nodes, as that of a DaemonSet does, is compared only with those. */
function rejectedNodes({ input, profile }: DecisionDetail): readonly RejectedNode[] {
  const { filters, rejection: ofPod, only } = prepareFilters(profile.plugins, input);
  const nodes = only === undefined ? nodesOf(input.snapshot) : nodesNamed(input.snapshot, only.names);
  const rejected: RejectedNode[] = [];
  for (const node of nodes) {
    const rejection = ofPod ?? checkWithNominated(filters, input, node);
    if (rejection === undefined) return [];
    const named = { name: node.name, reason: rejection.refusal.reasons.join(', ') };
    const found = ofPod === undefined ? factsOf({ node, filters }, input) : [];
    if (found.length > 0) {
      const later = withoutTerminatingPods({ node, filters });
      rejected.push({ ...named, facts: found, lastingFacts: later.node === node ? found : factsOf(later, input) });
      continue;
    }
    // Either the pod itself was rejected, or the node is reserved for a pod that has evicted others.
    const facts = rejection.refusal.cause?.name === 'missing-claim' ? [{ type: 'missing-claim' } as const] : [UNKNOWN];
    rejected.push({ ...named, facts, lastingFacts: facts });
  }
  return rejected;
}

/** A decision stops at the first filter that refuses. This asks all of them, because a repair must satisfy all. */
function factsOf({ node, filters }: Trial, input: CycleInput): readonly RejectionFact[] {
  return filters.flatMap(({ plugin, filter, state }) => {
    if (filter(state, node) === undefined) return [];
    const facts = plugin.explain?.(state, node, input) ?? [];
    return facts.length > 0 ? facts : [UNKNOWN];
  });
}

function withoutTerminatingPods(trial: Trial): Trial {
  const terminating = [...podsOf(trial.node)].filter(({ shape }) => shape.terminating);
  return terminating.reduce((rest, pod) => withChange(rest, pod, -1), trial);
}
