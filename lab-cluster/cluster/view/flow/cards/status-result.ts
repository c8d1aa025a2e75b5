// A controller fills in the status of the user's quota or certificate request. For these kinds, the status is the result.
import { defineCard } from '../card.ts';
import { observed } from './observed.ts';

const KINDS = /^(?:resourcequotas|certificatesigningrequests)\//;

export const statusResult = defineCard({
  find(span, tree) {
    if (span.kind !== 'reconcile' || span.did !== '' || !KINDS.test(span.object)) return undefined;
    const writes = tree.writes(span).filter(({ object }) => object === span.object);
    const isAnswer = writes.length > 0 && `${tree.spans[0]?.object}/`.startsWith(`${span.object}/`);
    return isAnswer ? [{ span, topic: span.component, writes }] : undefined;
  },
  describe: ([first], tree) => observed.describe([{ ...first, span: { ...first.span, did: 'wrote its result to the status' } }], tree),
});
