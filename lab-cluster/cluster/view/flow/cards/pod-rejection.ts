// The kubelet rejects a pod that was bound to its node.
import { actorOf, subjectOf } from '../actors.ts';
import { defineCard } from '../card.ts';
import { messageOf, watchBefore } from '../messages.ts';
import { isPodSync, otherPods } from '../pod-work.ts';
import { brief, cell, nameOf, say } from '../wording.ts';

const REJECTED = 'Rejected: ';

export const podRejection = defineCard({
  find: (span, tree) =>
    isPodSync(span) && span.decided.startsWith(REJECTED) ? [{ span, topic: '', writes: tree.writes(span) }] : undefined,
  describe(acts, tree) {
    const [{ span, writes }] = acts;
    return {
      sentence: say`${subjectOf(actorOf(tree, span))} rejected pod ${nameOf(span.object)}.`,
      evidence: { cells: [cell('Reason', brief(span.decided.slice(REJECTED.length).trim(), 140), 'failed')] },
      note: otherPods(acts),
      messages: [
        ...watchBefore(tree, span),
        { ...messageOf(tree, writes[0]?.request ?? span, 'pod has failed', 'status'), isFailed: true },
      ],
      isFailed: true,
    };
  },
});
