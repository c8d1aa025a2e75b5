// kubectl evicts the pods of a node that it drains.
import { actorOf, subjectOf } from '../actors.ts';
import { defineStepRule, writtenObjects } from '../step-rule.ts';
import { messageOf, requestVerb } from '../messages.ts';
import { cell, nameOf, say, titleOfAll } from '../wording.ts';

const ENDINGS: Readonly<Record<string, string>> = {
  bare: ', which no controller will replace',
  retry: ', once the PodDisruptionBudget allowed it',
};

export const eviction = defineStepRule({
  find(span, tree) {
    const writes = span.component === 'kubectl' && requestVerb(tree, span) === 'evict' ? tree.writes(span) : [];

    if (writes.length === 0) return undefined;
    const isRetry = tree.spans.some(({ object, code }) => code === 429 && object === span.object);
    const isBare = writes.some(
      (write) => !tree.versions(write).before?.metadata.ownerReferences?.some(({ controller }) => controller),
    );
    return [{ span, topic: isBare ? 'bare' : isRetry ? 'retry' : '', writes }];
  },
  describe(acts, tree) {
    const [{ span, topic }] = acts;
    const pods = writtenObjects(acts);
    const title = titleOfAll(pods, tree.source.catalog);
    return {
      name: 'Evict',
      sentence: say`${subjectOf(actorOf(tree, span))} had the API server evict ${title}${ENDINGS[topic] ?? ''}.`,
      evidence: {
        cells: pods.slice(0, 3).map((pod) => cell(pod.includes('/kube-system/') ? 'System pod' : 'Pod', nameOf(pod))),
      },
      note: 'An eviction deletes a pod, unless a PodDisruptionBudget forbids it.',
      messages: [messageOf(tree, span, `evict ${title}`, 'evict')],
    };
  },
});
