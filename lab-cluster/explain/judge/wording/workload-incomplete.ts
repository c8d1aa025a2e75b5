// The sentences and repairs for the causes that workload-incomplete.ts finds.
import { statefulSetMaxUnavailable } from '../../../api/apps/deployment/rollout-bounds.ts';
import type { Taint } from '../../../api/core/node/types.ts';
import { counted, listed } from '../../../base/text/phrases.ts';
import { harmful, inCluster, safe, lastResort } from '../../../base/text/repair-harm.ts';
import { conditionOf, type Workload } from '../../view/loop-row.ts';
import { workloadCounts } from '../../view/workload-counts.ts';
import { type Advised, defineCauses, type Diagnosed, wordsOf } from '../diagnosis.ts';
import type { Finding, ExplainedCause } from '../question.ts';
import { taintsText } from './shared.ts';

export const workloadCauses = defineCauses({
  noController: ({ workload, manager }: { workload: Workload; manager: Diagnosed<Advised> }) => ({
    state: rolloutState(workload),
    because: `${wordsOf(manager).because}, so nothing creates or deletes its pods`,
    next: wordsOf(manager).next,
  }),
  podsRefused: ({ workload, refused }: { workload: Workload; refused: ExplainedCause }) => ({
    state: rolloutState(workload),
    ...wordsOf(refused),
  }),
  underWay: ({ workload }: { workload: Workload }) => ({ state: rolloutState(workload), because: waitingText(workload) }),
  notAvailableYet: ({ workload, podName, seconds }: { workload: Workload; podName: string; seconds: number }) => ({
    state: rolloutState(workload),
    because: `pod ${podName} counts as available only after it has been ready for ${seconds} s (minReadySeconds)`,
  }),
  nameTaken: ({ workload, taken }: { workload: Workload; taken: string }) => ({
    state: rolloutState(workload),
    because: `the name ${taken} is taken by a pod that it does not own, because that pod's labels do not match its selector`,
    next: lastResort('If the pod belongs to the StatefulSet, restore its labels', 'deletes-data', `delete pod ${taken}`),
  }),
  stalled: ({ workload, report }: { workload: Workload; report: ExplainedCause }) => ({
    ...wordsOf(report),
    state: rolloutState(workload),
  }),
  nodesTainted: ({ taints, left }: { taints: readonly Taint[]; left: number }) => ({
    state: withoutNodeState(left),
    because: `each node that it selects has a taint that it does not tolerate: ${taintsText(taints)}`,
    steps: left === 0 ? [] : [`It still has ${counted(left, 'pod')}. NoSchedule evicts none, but they are neither updated nor replaced`],
    next: safe('Add a toleration to its template, or remove the taint: kubectl taint node NAME KEY-'),
  }),
  labelOnNoNode: ({ missing, left }: { missing: [string, string][]; left: number }) => ({
    state: withoutNodeState(left),
    because: `no node has the label ${listed(missing.map(([key, value]) => `${key}=${value}`))}`,
    next: safe('Correct nodeSelector in its template, or label a node: kubectl label node NAME KEY=VALUE'),
  }),
  noNodeFits: ({ left }: { left: number }) => ({
    state: withoutNodeState(left),
    because: 'no node matches its nodeSelector and node affinity and has only taints that it tolerates',
    next: inCluster('Compare its template with the labels and taints of the nodes', 'kubectl describe nodes'),
  }),
  podBeyondQuota: ({ refused, resource }: { refused: ExplainedCause; resource: string }) => ({
    because: `${wordsOf(refused).because}; one new pod alone exceeds the quota for ${resource}`,
    next: safe('Ask for less in the pod template, or raise the quota'),
  }),
  noRoomForSurge: ({ refused, workload }: { refused: ExplainedCause; workload: Workload }) => ({
    because: `${wordsOf(refused).because}; a rolling update needs room for one more pod before it deletes an old one`,
    next: harmful(
      workloadCounts(workload).wanted > 1 ? 'none' : 'downtime',
      'Raise the quota, or set maxSurge: 0 and maxUnavailable: 1 in spec.strategy.rollingUpdate',
    ),
  }),
  podFails({ workload, found, podName }: { workload: Workload; found: Finding; podName: string }) {
    const isOrdered = workload.kind === 'StatefulSet' && workload.spec.podManagementPolicy !== 'Parallel';
    const order =
      isOrdered && found.cause !== 'terminating' && found.cause !== 'pod-outdated'
        ? ['A StatefulSet starts its pods one after another: the next one follows when this one is ready']
        : [];
    const stuck = conditionOf(workload.status.conditions, 'Progressing');
    const deadline = workload.kind === 'Deployment' && stuck?.status === 'False' ? [stuck.message ?? ''] : [];
    return {
      ...wordsOf(found),
      state: rolloutState(workload),
      because: `pod ${podName} ${wordsOf(found).state}: ${wordsOf(found).because}`,
      steps: [...(wordsOf(found).steps ?? []), ...order, ...updateLimit(workload), ...deadline],
    };
  },
});

function withoutNodeState(podsLeft: number): string {
  return podsLeft === 0 ? 'has no pods' : 'starts no new pods';
}

export function rolloutState(workload: Workload): string {
  const { wanted, ready, updated, toUpdate } = workloadCounts(workload);
  if (workload.kind === 'Deployment' && conditionOf(workload.status.conditions, 'Progressing')?.status === 'False')
    return `is stuck in its rollout, with ${ready} of ${counted(wanted, 'pod')} ready`;
  return ready < wanted || updated >= toUpdate
    ? `has ${ready} of ${counted(wanted, 'pod')} ready`
    : `has updated ${updated} of ${counted(toUpdate, 'pod')}`;
}

/** An ordered StatefulSet waits for any unready pod, whatever its limit. */
function updateLimit(workload: Workload): readonly string[] {
  if (workload.kind !== 'StatefulSet' || workload.spec.podManagementPolicy !== 'Parallel') return [];
  const written = workload.spec.updateStrategy?.rollingUpdate?.maxUnavailable;
  const { wanted, ready, updated, toUpdate } = workloadCounts(workload);
  const limit = statefulSetMaxUnavailable(written, wanted);
  if (written === undefined || updated >= toUpdate || wanted - ready < limit) return [];
  return [`Its update replaces no more ready pods, because maxUnavailable allows only ${counted(limit, 'unavailable pod')}`];
}

function waitingText(workload: Workload): string {
  const { updated, total, toUpdate, wanted } = workloadCounts(workload);
  if (total > wanted) return `${counted(total - wanted, 'old pod')} must terminate first`;
  if (updated < Math.min(total, toUpdate)) return 'its controller is replacing the pods gradually';
  return total < wanted ? 'its controller is creating the pods' : 'its controller has not reported the latest change yet';
}
