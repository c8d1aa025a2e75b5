// The scheduler finds no node for a pod. An attempt that a later one has replaced is no step.
import type { Pod } from '../../../api/core/pod/types.ts';
import { defineStepRule } from '../step-rule.ts';
import { messageOf, watchBefore } from '../messages.ts';
import { schedulingSubject } from '../placement/node-room.ts';
import { placementEvidence } from '../placement/node-table.ts';
import { shortageText } from '../placement/room-words.ts';
import { obstaclesText } from '../placement/placement-reason.ts';
import { type Placement, placementOf, placementRules, schedulerInput } from '../placement/placement.ts';
import { nameOf, say, strong } from '../wording.ts';
import { foundNoNode } from '../../../components/scheduler/decisions.ts';

export const unschedulable = defineStepRule({
  role: 'failure',
  find(span, tree) {
    const message = tree.facts(span, foundNoNode)?.message;
    if (message === undefined) return undefined;
    const attempts = tree.workOn(span.object, span).filter(({ kind }) => kind === 'decide');
    const alike = attempts.filter((each) => tree.facts(each, foundNoNode)?.message === message);
    if (alike[0] !== span || alike.at(-1) !== attempts.at(-1)) return [];
    const pod = tree.source.objectAt<Pod>(span.object, Math.max(span.endUs, tree.undisturbedUntilUs(span.object)));
    // A pod with a nominated node only waits for its victims to stop.
    if (pod === undefined || pod.spec.nodeName || pod.status.nominatedNodeName) return [];
    const { milliCpu, memoryBytes, others, hostPorts } = schedulerInput(tree, span)?.pod ?? {};
    const requests = message.includes('Insufficient') && [milliCpu, memoryBytes, others];
    return [
      { span, topic: JSON.stringify([message, placementRules(pod), requests, hostPorts]), writes: tree.writes(span) },
    ];
  },
  describe(acts, tree) {
    const [{ span, writes }] = acts;
    const placement = placementOf(tree, span);
    const subject = placement && schedulingSubject(placement);
    const because = (subject && shortageText(subject)) ?? (placement && obstaclesText(placement));
    const pods = acts.length === 1 ? `pod ${nameOf(span.object)}` : `${because ? 'each of ' : ''}${acts.length} pods`;
    return {
      sentence: say`The ${strong('scheduler')} found no node for ${pods}${because ? `, because ${because}` : ''}.`,
      ...placementEvidence(placement, subject),
      note: `${acts.length === 1 ? 'The pod stays' : 'They stay'} Pending. ${(placement && priorityNote(placement)) ?? 'The scheduler retries when the cluster changes.'}`,
      messages: [
        ...watchBefore(tree, span),
        { ...messageOf(tree, writes[0]?.request ?? span, 'pod is unschedulable', 'no node'), isFailed: true },
      ],
      isFailed: true,
    };
  },
});

function priorityNote({ pod: { spec }, nodes }: Placement): string | undefined {
  if (spec.preemptionPolicy === 'Never') return 'With preemptionPolicy: Never, no other pod has to make room.';
  const hasTried = nodes.some(({ verdicts }) => verdicts.some(({ phase }) => phase === 'PostFilter'));
  return hasTried && spec.priorityClassName
    ? `Preempting pods below priority ${spec.priority} would not make room.`
    : undefined;
}
