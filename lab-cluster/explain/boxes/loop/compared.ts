// The numbers that a controller compared, from its typed decision. Decisions without numbers show their own words
// instead.
import type { Decision, DecisionType } from '../../../base/sim/decision.ts';
import type { Tally } from '../../../pictures/inside/loop/loop-types.ts';
import { cronJobSynced } from '../../../components/controllers/cron-job/cron-job-decisions.ts';
import { daemonSetSynced } from '../../../components/controllers/daemonset/daemonset-decisions.ts';
import { budgetCounted, quotaCounted, rulesAggregated } from '../../../components/controllers/decisions.ts';
import { deploymentSynced } from '../../../components/controllers/deployment/deployment-decisions.ts';
import { endpointsSynced, slicesSynced } from '../../../components/controllers/endpoints/decisions.ts';
import { jobSynced } from '../../../components/controllers/job/job-decisions.ts';
import { namespaceKept } from '../../../components/controllers/namespace/decisions.ts';
import { autoscalerSynced } from '../../../components/controllers/pod-autoscaler/autoscaler-decisions.ts';
import { replicasSynced } from '../../../components/controllers/replicaset/replicaset-decisions.ts';
import { statefulSetSynced } from '../../../components/controllers/statefulset/statefulset-decisions.ts';

export type Numbers = Readonly<Record<string, number | string>>;

interface Compared {
  /** What the pass read in its cache. */
  readonly read: Numbers;
  readonly tally?: Tally | undefined;
  readonly found?: Numbers;
  /** What the tally counts, unless it is all pods. */
  readonly question?: string;
}

function reader<Facts>(
  type: DecisionType<Facts>,
  read: (facts: Facts) => Compared,
): (decision: Partial<Decision>) => Compared | undefined {
  return (decision) => {
    const facts = type.factsOf(decision);
    return facts === undefined ? undefined : read(facts);
  };
}

const READERS = [
  reader(replicasSynced, ({ wanted, active, ready }) => ({
    read: { replicas: wanted, pods: active, ready },
    tally: { want: wanted, have: active },
  })),
  reader(statefulSetSynced, ({ wanted, pods, ready, acts }) => {
    const read = { replicas: wanted, pods, ready };
    const replaced = pods === wanted ? acts.filter(({ type }) => type === 'delete').length : 0;
    return replaced > 0
      ? { read, found: { 'pods to replace': replaced }, question: 'is each pod right?' }
      : { read, tally: { want: wanted, have: pods } };
  }),
  reader(deploymentSynced, ({ wanted, newPods, oldPods, available, setCount, current, acts }) => {
    const read = {
      replicas: wanted,
      ...(oldPods > 0 ? { 'old pods': oldPods } : { ReplicaSets: setCount }),
      available,
    };
    // The new pods may be complete when a pass removes old ones.
    const removesOld = acts.some(
      (act) =>
        act.type === 'scale' &&
        act.to < act.from &&
        act.set.uid !== current &&
        act.rule !== 'replicas' &&
        act.rule !== 'proportion',
    );
    return removesOld || (oldPods > 0 && newPods === wanted)
      ? { read, tally: { want: 0, have: oldPods }, question: 'old pods' }
      : { read, tally: { want: wanted, have: newPods }, question: 'pods of this template' };
  }),
  reader(daemonSetSynced, ({ nodes, suitable, acts }) => {
    const tried = (type: string): number =>
      acts.reduce((sum, act) => sum + (act.type === type && 'pods' in act ? act.pods.tried : 0), 0);
    return {
      read: { nodes, suitable },
      found: { 'pods wanted': suitable, 'to create': tried('create'), 'to delete': tried('delete') },
    };
  }),
  reader(jobSynced, ({ active, succeeded, failed, completions = 1 }) => ({
    read: { 'active pods': active, succeeded, failed },
    tally: { want: completions, have: succeeded },
    question: 'pods that succeeded',
  })),
  reader(cronJobSynced, ({ jobs, active }) => ({ read: { Jobs: jobs, active } })),
  reader(autoscalerSynced, ({ current, finding, scaled }) => ({
    read: { replicas: current },
    tally: scaled || finding.type === 'measured' ? { want: scaled?.to ?? current, have: current } : undefined,
    question: 'is the size right?',
  })),
  reader(budgetCounted, ({ healthy, expected, needed, allowed }) => ({
    read: { pods: expected, healthy },
    found: { needed, healthy, 'can be evicted': allowed },
  })),
  reader(slicesSynced, ({ endpoints, slices, created, updated, deleted }) => ({
    read: { endpoints, slices },
    found: { 'slices to create': created, 'to update': updated, 'to delete': deleted },
  })),
  reader(endpointsSynced, ({ ready }) => ({ read: { 'ready pods': ready } })),
  reader(rulesAggregated, ({ had, has }) => ({ read: { rules: had }, found: { 'rules wanted': has, present: had } })),
  reader(quotaCounted, ({ used, hard }) => ({
    read: used,
    found: Object.fromEntries(
      Object.entries(hard).map(([resource, limit]) => [resource, `${used[resource] ?? 0} of ${limit}`]),
    ),
  })),
  reader(namespaceKept, ({ remaining }) => ({
    read: Object.fromEntries(remaining.map(({ resource, count }) => [resource, count])),
  })),
];

export function comparedBy(decision: Partial<Decision>): Compared | undefined {
  return READERS.flatMap((read) => read(decision) ?? [])[0];
}
