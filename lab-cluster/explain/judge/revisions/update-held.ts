// Why does a change not reach the pods? The strategy holds it back, a failing pod of an earlier revision stays, or a
// resize has no room.
import { isPodActive, podCondition } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { controllerOf, type KubeObject } from '../../../api/shared/object/object.ts';
import type { Mistake } from '../../../manifests/application/model-types.ts';
import type { Workload } from '../../view-model/loop-row.ts';
import { ownMistakes } from '../mistakes.ts';
import { allPodsOf, REPLICATED_KINDS } from '../owned-pods.ts';
import { defineQuestion, type Finding, type WhySource } from '../question.ts';
import { isRolledOut } from '../settled/workload-state.ts';
import { standingOf } from '../standing.ts';
import { heldCauses } from '../wording/update-held.ts';
import { outdatedPod, strategyHold } from './pod-revision.ts';
import { specFieldAt, touchesCause } from './spec-changes.ts';

/** A new pod would have these too, whatever its template. */
export const NOT_OF_TEMPLATE: ReadonlySet<Finding['cause']> = new Set([
  'terminating',
  'node-unavailable',
  'component-down',
  'program-fault',
  'claim-unbound',
  'no-provisioner',
] as const);

export const updateHeld = defineQuestion<Workload>({
  kinds: REPLICATED_KINDS,
  cause: 'update-held',
  answer(workload, source) {
    const hold = strategyHold(workload);
    if (hold === undefined || (hold === 'no-rollout' && controllerOf(workload) !== undefined)) return undefined;
    if (hold === 'paused')
      return isRolledOut(workload) ? undefined : { ...heldCauses.paused({ workload }), cause: 'paused' };
    const held = allPodsOf(source, workload)
      .filter(isPodActive)
      .flatMap((pod) => outdatedPod(pod, source) ?? []);
    const last = held.at(-1);
    return last && heldCauses.held({ outdated: { ...last, hold }, count: held.length });
  },
});

/** Advice to release such an update would break the pods that work. */
export const faultyUpdateHeld = defineQuestion<Workload>({
  kinds: REPLICATED_KINDS,
  cause: 'update-held',
  answer(workload, source, ask) {
    const held = updateHeld.answer(workload, source, ask);
    const mistake = held && templateFailure(workload, source);
    return held && mistake && { ...held, ...heldCauses.faultyTemplate({ held, mistake }), mistake };
  },
});

function templateFailure(workload: Workload, source: WhySource): Mistake | undefined {
  return ownMistakes(workload, source).find(
    (mistake) => mistake.outcome === 'fails' && specFieldAt(mistake) !== undefined,
  );
}

/** The advice for a failing pod is about its own spec. That misleads once the user has changed the template. */
export function outdatedFailure(finding: Finding, object: KubeObject, source: WhySource): Finding | undefined {
  if (object.kind !== 'Pod' || !isPodActive(object as Pod) || finding.isAssumed || NOT_OF_TEMPLATE.has(finding.cause))
    return undefined;
  const outdated = outdatedPod(object as Pod, source);
  if (outdated === undefined || standingOf(finding, object, source) !== 'lasting') return undefined;
  const { mistake, ...observed } = finding;
  const isStillWritten = mistake !== undefined && mistake.object.metadata.uid === outdated.workload.metadata.uid;
  const changes = outdated.changes.filter((change) => touchesCause(change, finding));
  if (isStillWritten || changes.length === 0) return undefined;
  if (outdated.hold === undefined)
    return { ...finding, ...heldCauses.superseded({ finding, changes }), type: 'superseded' };
  const written = templateFailure(outdated.workload, source);
  return {
    ...heldCauses.failingPodStays({ finding, outdated: { ...outdated, changes, hold: outdated.hold }, written }),
    cause: 'pod-outdated',
    subject: object,
    mistake: written,
    behind: observed,
    ...(finding.symptom && { symptom: finding.symptom }),
  };
}

export const resizePending = defineQuestion<Pod>({
  kinds: ['Pod'],
  cause: 'update-held',
  answer(pod) {
    const pending = podCondition(pod, 'PodResizePending');
    return pending?.status === 'True' ? heldCauses.resizePending({ pending }) : undefined;
  },
});
