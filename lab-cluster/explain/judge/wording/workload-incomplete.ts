// The sentences and repairs for a workload that lacks its pods.
import { statefulSetMaxUnavailable } from '../../../api/apps/deployment/rollout-bounds.ts';
import type { Taint } from '../../../api/core/node/types.ts';
import type { KubeObject, ObjectMeta } from '../../../api/shared/object/object.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import { counted, listed } from '../../../base/text/phrases.ts';
import { type Advice, harmful, inCluster, lastResort, safe } from '../../../base/text/repair-harm.ts';
import { conditionOf, type Workload } from '../../view-model/loop-row.ts';
import { workloadCounts } from '../../view-model/workload-counts.ts';
import { defineCauses, wordsOf } from '../diagnosis.ts';
import { reports } from '../kubernetes-messages.ts';
import type { ExplainedCause } from '../question.ts';
import { inNamespace } from '../words.ts';
import { taintsText } from './shared.ts';

export const workloadCauses = defineCauses({
  inRollout: ({ workload, cause }: { workload: Workload; cause: ExplainedCause }) => ({
    ...wordsOf(cause),
    state: rolloutState(workload),
  }),
  underWay: ({ workload }: { workload: Workload }) => ({
    state: rolloutState(workload),
    because: waitingText(workload),
  }),
  notAvailableYet: ({ workload, podName, seconds }: { workload: Workload; podName: string; seconds: number }) => ({
    state: rolloutState(workload),
    because: `pod ${podName} counts as available only after it has been ready for ${seconds} s (minReadySeconds)`,
  }),
  nameTaken: ({ workload, taken }: { workload: Workload; taken: string }) => ({
    state: rolloutState(workload),
    because: `the name ${taken} is taken by a pod that it does not own, because that pod's labels do not match its selector`,
    next: lastResort(
      'If the pod belongs to the StatefulSet, restore its labels',
      'deletes-data',
      `delete pod ${taken}`,
    ),
  }),
  nodesTainted: ({ taints, left }: { taints: readonly Taint[]; left: number }) => ({
    state: withoutNodeState(left),
    because: `each node that it selects has a taint that it does not tolerate: ${taintsText(taints)}`,
    steps:
      left === 0
        ? []
        : [`It still has ${counted(left, 'pod')}. NoSchedule evicts none, but they are neither updated nor replaced`],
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
  podFails({ workload, found }: { workload: Workload; found: ExplainedCause }) {
    const isOrdered = workload.kind === 'StatefulSet' && workload.spec.podManagementPolicy !== 'Parallel';
    const order =
      isOrdered && found.cause !== 'terminating' && found.cause !== 'pod-outdated'
        ? ['A StatefulSet starts its pods one after another: the next one follows when this one is ready']
        : [];
    const stuck = conditionOf(workload.status.conditions, 'Progressing');
    const deadline = workload.kind === 'Deployment' && stuck?.status === 'False' ? [stuck.message ?? ''] : [];
    const words = wordsOf(found);
    return {
      ...words,
      state: rolloutState(workload),
      steps: [...(words.steps ?? []), ...order, ...updateLimit(workload), ...deadline],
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
  return [
    `Its update replaces no more ready pods, because maxUnavailable allows only ${counted(limit, 'unavailable pod')}`,
  ];
}

function waitingText(workload: Workload): string {
  const { updated, total, toUpdate, wanted } = workloadCounts(workload);
  if (total > wanted) return `${counted(total - wanted, 'old pod')} must terminate first`;
  if (updated < Math.min(total, toUpdate)) return 'its controller is replacing the pods gradually';
  return total < wanted
    ? 'its controller is creating the pods'
    : 'its controller has not reported the latest change yet';
}

export const creationCauses = defineCauses({
  refused: ({ kind, refusal, metadata }: { kind: string; refusal: string; metadata: ObjectMeta }) => ({
    because: `the API server refuses its ${kind === 'CronJob' ? 'Jobs' : 'pods'}: ${refusal}`,
    next: adviceFor(refusal, metadata),
  }),
  retryPending: ({ refusal, owner }: { refusal: string; owner: KubeObject }) => ({
    because:
      'the reason for which the API server refused its last attempt is gone, and its controller has not tried again yet',
    steps: [
      `The refusal was: ${refusal}`,
      `The controller waits longer after each failure, up to ${owner.kind === 'Job' ? 'a minute' : '17 minutes'}`,
    ],
    next: retryAdvice(owner),
  }),
});

function retryAdvice(owner: KubeObject): Advice {
  const { kind, metadata } = owner;
  // A paused Deployment may pass nothing on to its ReplicaSet.
  if (valueAt(owner, ['spec', 'paused']) === true) return inCluster('Wait for the next attempt');
  const command = `kubectl annotate ${kind.toLowerCase()} ${metadata.name}${inNamespace(metadata)} --overwrite retry=${metadata.generation ?? 1}`;
  return inCluster('Wait, or wake the controller with a harmless change', command);
}

/** These messages have no reason codes: each admission plugin writes its own text. */
function adviceFor(refusal: string, metadata: ObjectMeta): Advice {
  const scope = inNamespace(metadata);
  if (reports(refusal, 'quota-exceeded'))
    return inCluster('Ask for less, or raise the quota', `kubectl describe quota${scope}`);
  if (reports(refusal, 'pod-limit'))
    return inCluster(
      'Only kubelab run and serve can raise the limit, with --pod-limit. Otherwise scale down a workload',
      'kubectl get deploy,sts,job -A',
    );
  if (reports(refusal, 'quota-needs-resources'))
    return safe('Give each container the requests or limits that the message names');
  if (reports(refusal, 'account-missing'))
    return inCluster(
      'Create the ServiceAccount, or correct spec.serviceAccountName',
      `kubectl get serviceaccount${scope}`,
    );
  if (reports(refusal, 'pod-security'))
    return safe('Change the securityContext as the message says, or relax the label of the namespace');
  return safe('Correct the field that the message names, and apply it again');
}
