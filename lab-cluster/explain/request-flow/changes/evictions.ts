// Says why the cluster itself has ended pods. A reason that several sentences share is told once, before them.
import { podCondition } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { distinct, say } from '../wording.ts';
import type { Change } from './change.ts';
import { podPath } from './pod-fates.ts';
import { nodesOf } from './single-pods.ts';

const DISRUPTIONS = new Map([
  [
    'PreemptionByScheduler',
    { event: 'a preemption by a pod of higher priority', activity: 'A pod of higher priority preempted pods on' },
  ],
  [
    'DeletionByTaintManager',
    { event: 'an eviction by a NoExecute taint', activity: 'A NoExecute taint evicted pods from' },
  ],
  ['TerminationByKubelet', { event: 'an eviction by the kubelet', activity: 'The kubelet evicted pods from' }],
]);

interface Evictions {
  readonly shared: readonly Change[];
  /** The clause for a sentence about these pods. It may be empty. */
  readonly clauseOf: (pods: readonly Pod[]) => string;
}

/** `groups` are the removed pods of each sentence. */
export function evictionsOf(groups: readonly (readonly Pod[])[]): Evictions {
  const evicted = groups.filter((group) => disruptionOf(group));
  const pods = evicted.flat();
  const common = evicted.length > 1 ? disruptionOf(pods) : undefined;
  const clauseOf = (group: readonly Pod[]): string => {
    const own = disruptionOf(group);
    return own === undefined || own === common ? '' : `, after ${own.event}`;
  };
  if (common === undefined) return { shared: [], clauseOf };
  const sentence = say`${common.activity} ${nodesOf(pods)}.`;
  return {
    shared: [{ about: 'pods', type: 'removed', weight: 'cause', objects: pods.map(podPath), sentence }],
    clauseOf,
  };
}

/** Undefined unless all the pods have ended for one reason. */
function disruptionOf(pods: readonly Pod[]) {
  const [reason = '', ...others] = distinct(pods.map((pod) => podCondition(pod, 'DisruptionTarget')?.reason));
  return others.length === 0 ? DISRUPTIONS.get(reason) : undefined;
}
