// The sentences and repairs for the causes that revisions/update-held.ts finds.
import { isPodReady } from '../../../api/core/pod/readiness.ts';
import type { Condition } from '../../../api/shared/object/object.ts';
import { counted, listed } from '../../../base/text/phrases.ts';
import { remedy, remedyTarget } from '../../../base/text/remedy.ts';
import { type Advice, harmful, inCluster, safe } from '../../../base/text/repair-harm.ts';
import type { Mistake } from '../../../manifests/application/model-types.ts';
import { deletionHarm } from '../../view-model/deletion-harm.ts';
import type { Workload } from '../../view-model/loop-row.ts';
import { defineCauses, wordsOf } from '../diagnosis.ts';
import type { Finding } from '../question.ts';
import { type OutdatedPod, partitionOf, type UpdateHold } from '../revisions/pod-revision.ts';
import type { SpecField } from '../revisions/spec-changes.ts';
import { inNamespace } from '../words.ts';
import { briefOf } from './examined.ts';
import { rolloutState } from './workload-incomplete.ts';

type HeldPod = OutdatedPod & { readonly hold: UpdateHold };

export const heldCauses = defineCauses({
  paused: ({ workload }: { workload: Workload }) => ({
    state: rolloutState(workload),
    because: 'its rollout is paused',
    steps: ['A paused Deployment still scales, but keeps the old template'],
    next: resumeAdvice(workload),
  }),
  held: ({ outdated, count }: { outdated: HeldPod; count: number }) => ({
    state: `has ${counted(count, 'pod')} without its current template`,
    because: holdText(outdated),
    steps:
      outdated.changes.length === 0
        ? []
        : [`Pod ${outdated.pod.metadata.name} differs in ${fieldsText(outdated.changes)}`],
    next: releaseAdvice(outdated, count),
  }),
  faultyTemplate: ({ held, mistake }: { held: Finding; mistake: Mistake }) => ({
    state: wordsOf(held).state,
    because: `${wordsOf(held).because}; a new pod would fail, because ${mistake.because}`,
    next: mistake.repair,
  }),
  resizePending: ({ pending: { reason = 'pending', message = '' } }: { pending: Condition }) => ({
    state: 'still has its old resources',
    because: `the kubelet reports the resize as ${reason}: ${message}`,
    next: safe(
      reason === 'Deferred'
        ? 'Ask for less, or wait until the node has room'
        : 'Ask for resources that its node can give',
    ),
  }),
  superseded: ({ finding, changes }: { finding: Finding; changes: readonly SpecField[] }) => ({
    ...wordsOf(finding),
    steps: [
      `The pod has an earlier template. The current one differs in ${fieldsText(changes)}`,
      ...(wordsOf(finding).steps ?? []),
    ],
  }),
  failingPodStays({
    finding,
    outdated,
    written,
  }: {
    finding: Finding;
    outdated: HeldPod;
    written: Mistake | undefined;
  }) {
    const { state, because } = wordsOf(finding);
    const words = {
      state: `still has an earlier template, and ${state}`,
      because,
      headline: 'a pod of an earlier template fails, and is not replaced',
    };
    return {
      ...words,
      brief: briefOf(words),
      steps: [
        `The current template differs in ${fieldsText(outdated.changes)}, but ${holdText(outdated)}`,
        ...(written === undefined ? [] : [`A new pod would fail too, because ${written.because}`]),
      ],
      next: written?.repair ?? releaseAdvice(outdated, 1),
    };
  },
});

export function fieldsText(fields: readonly SpecField[]): string {
  const named = fields.map(({ container, field }) => {
    if (container === undefined) return field;
    return field === '' ? `container ${container}` : `the ${field} of ${container}`;
  });
  return listed(named, 6);
}

function holdText({ hold, workload }: HeldPod): string {
  switch (hold) {
    case 'paused':
      return 'the rollout is paused';
    case 'on-delete':
      return 'updateStrategy is OnDelete, so a pod is updated only when you delete it';
    case 'partition':
      return `partition is ${partitionOf(workload)}, so pods with a lower ordinal keep the old template, even if you delete them`;
    case 'unready':
      return 'the update of a StatefulSet waits for pods that are not ready';
    case 'no-rollout':
      return `a ${workload.kind} uses its template only for new pods, and keeps any pod that matches its selector`;
  }
}

function releaseAdvice({ hold, workload, pod }: HeldPod, count: number): Advice {
  if (hold === 'paused') return resumeAdvice(workload);
  const harm = deletionHarm(pod, workload);
  if (hold === 'partition') {
    const patch = '{"spec":{"updateStrategy":{"rollingUpdate":{"partition":0}}}}';
    const command = `kubectl patch statefulset ${workload.metadata.name}${inNamespace(workload.metadata)} -p '${patch}'`;
    return {
      ...harmful(harm, 'To update all pods, set partition to 0', command),
      forFiles: 'To update all pods, set partition to 0',
    };
  }
  const { name } = pod.metadata;
  const advice = harmful(
    harm,
    count > 1
      ? 'Delete the old pods one at a time, and wait for each replacement'
      : 'Delete the pod, so that it is replaced from the current template',
    `kubectl delete pod ${name}${inNamespace(pod.metadata)}`,
  );
  // One click must not stop a pod that serves, or delete its data.
  if (isPodReady(pod) || harm !== 'none') return advice;
  return {
    ...advice,
    remedy: remedy(`Delete pod ${name}`, { do: 'delete', target: remedyTarget('pods', pod.metadata) }),
  };
}

function resumeAdvice({ metadata }: Workload): Advice {
  return {
    ...inCluster('', `kubectl rollout resume deployment ${metadata.name}${inNamespace(metadata)}`),
    remedy: remedy('Resume the rollout', { do: 'resume', target: remedyTarget('deployments', metadata) }),
  };
}
