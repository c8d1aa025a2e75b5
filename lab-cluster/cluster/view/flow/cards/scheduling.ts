// The scheduler chooses a node for a pod.
import { listed } from '../../../../base/text/phrases.ts';
import type { SpanRow } from '../../picture-types.ts';
import { defineCard } from '../card.ts';
import { messageOf, watchBefore } from '../messages.ts';
import { nodeTable } from '../node-table.ts';
import { distinct, nameOf, say, strong } from '../wording.ts';

export const scheduling = defineCard({
  find(span, tree) {
    if (span.kind !== 'decide' || nodeOf(span) === '') return undefined;
    // A pod that waits for a claim first gets its nominatedNodeName, which does not bind it.
    const writes = tree.writes(span).filter(({ request }) => request.object !== `${span.object}/status`);
    return [{ span, topic: '', writes: writes.slice(0, 1) }];
  },
  describe(acts, tree) {
    const [{ span, writes }, ...others] = acts;
    const [write] = writes;
    const node = nodeOf(span);
    const count = distinct(acts.map((act) => act.span.object)).length;
    const isBound = write?.object === span.object;
    const labels = isBound ? [`bind pod to ${node}`, 'bind'] : [`choose ${node}`, 'choose'];
    const rest = `The ${count === 2 ? 'other pod' : 'others'} went to ${listed(distinct(others.map((act) => nodeOf(act.span))).sort())}.`;
    return {
      sentence: say`The ${strong('scheduler')} chose ${node} for ${count === 1 ? `pod ${nameOf(span.object)}` : `the first of ${count} pods`}.`,
      ...nodeTable(tree, span),
      note: count > 1 ? rest : write && !isBound ? 'It binds the pod to the node once the claim is ready.' : `${span.decided}.`,
      messages: [
        ...watchBefore(tree, span, ...(tree.get(span.cause)?.object === span.object ? ['pod without a node', 'new pod'] : [])),
        messageOf(tree, write?.request ?? span, ...labels),
      ],
    };
  },
});

function nodeOf({ did }: SpanRow): string {
  return /^put \S+ on ([^\s,]+)/.exec(did)?.[1] ?? '';
}
