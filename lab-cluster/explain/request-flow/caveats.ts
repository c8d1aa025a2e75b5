// Says on a step that its picture is ahead.
import type { Micros } from '../../base/sim/sim.ts';
import { requestedResources } from '../../pictures/architecture/subjects/scheduling-record.ts';
import type { FlowStep } from '../../pictures/flow-types.ts';
import type { Act, StepDraft } from './step-rule.ts';

export function withCaveats(steps: readonly StepDraft[]): readonly StepDraft[] {
  let pictureUs = 0;
  return steps.map((step, index) => {
    pictureUs = Math.max(pictureUs, step.atUs);
    const ahead = steps.flatMap(({ shownUs = Infinity }, later) =>
      later > index && shownUs <= pictureUs ? [later + 1] : [],
    );
    if (ahead.length === 0) return step;
    return {
      ...step,
      pictureCaveat: `The picture already shows work from ${ahead.length === 1 ? `step ${ahead[0]}` : 'later steps'}.`,
    };
  });
}

/** Most subjects draw the state of their own step in place of the nodes' pods, so their picture is not ahead. */
export function withoutNeedlessCaveat(step: FlowStep): FlowStep {
  const { pictureCaveat: _pictureCaveat, ...plain } = step;
  const { subject } = step;
  if (subject?.kind === 'scheduling') return requestedResources(subject).length > 0 ? plain : step;
  return subject?.kind === 'storage' || subject?.kind === 'access' ? plain : step;
}

/** When an act first changes the tile of a pod or the state of a node. Infinite if it never does. */
export function firstShownUs({ span, writes, atUs }: Act): Micros {
  if (span.object.startsWith('pods/') && (span.kind === 'sync' || span.kind === 'runtime') && atUs !== undefined)
    return atUs;
  const shown = writes.find(({ object, verb, request }) =>
    object.startsWith('pods/')
      ? verb !== 'update' || span.kind === 'decide'
      : object.startsWith('nodes/') && span.kind === 'reconcile' && request.object.endsWith('/status'),
  );
  return shown?.commit.endUs ?? Infinity;
}
