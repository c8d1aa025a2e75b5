// kubectl evicts the pods of a node that it drains.
import { actorOf, subjectOf } from '../actors.ts';
import { defineCard, writtenObjects } from '../card.ts';
import { messageOf, requestVerb } from '../messages.ts';
import { cell, nameOf, say, titleOfAll } from '../wording.ts';

export const eviction = defineCard({
  find(span, tree) {
    const writes = span.component === 'kubectl' && requestVerb(tree, span) === 'evict' ? tree.writes(span) : [];
    // kubectl retries an eviction that a budget has blocked, some seconds later.
    const isRetry = span.startUs - (tree.spans[0]?.startUs ?? 0) > 4_000_000;
    return writes.length > 0 ? [{ span, topic: isRetry ? 'retry' : '', writes }] : undefined;
  },
  describe(acts, tree) {
    const [{ span }] = acts;
    const pods = writtenObjects(acts);
    const title = titleOfAll(pods, tree.source.catalog);
    return {
      name: 'Evict',
      sentence: say`${subjectOf(actorOf(tree, span))} had the API server evict ${title}.`,
      evidence: { cells: pods.slice(0, 3).map((pod) => cell(pod.includes('/kube-system/') ? 'System pod' : 'Pod', nameOf(pod))) },
      note: 'An eviction deletes a pod, unless a PodDisruptionBudget forbids it.',
      messages: [messageOf(tree, span, `evict ${title}`, 'evict')],
    };
  },
});
