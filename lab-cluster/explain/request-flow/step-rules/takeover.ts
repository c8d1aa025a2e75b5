// Another instance of a component takes the Lease of a leader that has stopped.
import { actorOf, subjectOf } from '../actors.ts';
import { defineStepRule } from '../step-rule.ts';
import { messageOf } from '../messages.ts';
import { cell, code, durationText, nameOf, say } from '../wording.ts';

export const takeover = defineStepRule({
  find(span, tree) {
    const isTakeover =
      span.kind === 'request' &&
      span.object.startsWith('leases/') &&
      span.revision > 0 &&
      tree.source.endOf(span.id).causes !== undefined;
    return isTakeover ? [{ span, topic: span.object, writes: tree.writes(span) }] : undefined;
  },
  describe([{ span }], tree) {
    const end = tree.get(span.cause) ?? span;
    return {
      sentence: say`${subjectOf(actorOf(tree, span))} on ${span.host} took over as the leader, because the previous one no longer renewed the Lease.`,
      evidence: {
        cells: [
          cell('Lease', code(nameOf(span.object))),
          cell('Without a leader', durationText(span.endUs - end.startUs)),
          cell('New holder', span.host),
        ],
      },
      note: 'Only the instance that holds the Lease does any work.',
      messages: [messageOf(tree, span, 'take the Lease', 'Lease')],
    };
  },
});
