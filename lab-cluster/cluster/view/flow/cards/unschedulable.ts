// The scheduler finds no node for a pod. An attempt that a later one has replaced is no step.
import type { Pod } from '../../../../api/core/pod/types.ts';
import { defineCard } from '../card.ts';
import { messageOf, watchBefore } from '../messages.ts';
import { nodeTable } from '../node-table.ts';
import { say, strong, titleOfAll } from '../wording.ts';

export const unschedulable = defineCard({
  role: 'failure',
  find(span, tree) {
    if (span.kind !== 'decide' || !span.did.startsWith('found no node')) return undefined;
    const decisions = tree.workOn(span.object).filter(({ kind }) => kind === 'decide');
    const pod = tree.source.objectAt<Pod>(span.object, Math.max(span.endUs, tree.undisturbedUntilUs(span.object)));
    const isPending = pod !== undefined && !pod.spec.nodeName && decisions.at(-1)?.did.startsWith('found no node') === true;
    return isPending && decisions.find(({ did }) => did === decisions.at(-1)?.did) === span
      ? [{ span, topic: '', writes: tree.writes(span) }]
      : [];
  },
  describe(acts, tree) {
    const [{ span, writes }] = acts;
    const pods = titleOfAll(
      acts.map((act) => act.span.object),
      tree.source.catalog,
    );
    return {
      sentence: say`The ${strong('scheduler')} found no node for ${pods}.`,
      ...nodeTable(tree, span),
      note: `${acts.length === 1 ? 'The pod stays' : 'They stay'} Pending. The scheduler retries when the cluster changes.`,
      messages: [
        ...watchBefore(tree, span),
        { ...messageOf(tree, writes[0]?.request ?? span, 'pod is unschedulable', 'no node'), isFailed: true },
      ],
      isFailed: true,
    };
  },
});
