// The Deployment controller creates a ReplicaSet, or changes its size.
import type { KubeObject } from '../../../../api/shared/object/object.ts';
import { counted } from '../../../../base/text/phrases.ts';
import { actorOf, subjectOf } from '../actors.ts';
import { defineCard, writtenObjects } from '../card.ts';
import { messageOf, watchBefore } from '../messages.ts';
import type { SpanTree, Write } from '../span-tree.ts';
import { cell, code, countCell, nameOf, say, strong } from '../wording.ts';

export const deployment = defineCard({
  role: 'loop',
  find(span, tree) {
    if (span.kind !== 'reconcile' || span.component !== 'deployment-controller' || span.did === '') return undefined;
    const acts = tree.writes(span).flatMap((write) => {
      if (!write.object.startsWith('replicasets/') || write.verb === 'delete') return [];
      const [from, to] = sizesOf(tree, write);
      return from === to && write.verb !== 'create' ? [] : [{ span, topic: to < from ? 'down' : 'up', writes: [write] }];
    });
    return acts.length > 0 ? acts : undefined;
  },
  describe(acts, tree) {
    const [{ span, topic, writes }] = acts;
    const write = writes[0] as Write;
    const subject = subjectOf(actorOf(tree, span));
    const isNew = write.verb === 'create';
    const count = writtenObjects(acts.filter((act) => act.writes[0]?.verb === write.verb)).length;
    const sets = count === 1 ? 'a ReplicaSet' : counted(count, 'ReplicaSet');
    const name = code(nameOf(write.object));
    const hasOthers = span.saw.split('available').length > (isNew ? 1 : 2);
    if (isNew) {
      const have = { title: 'Have', count: 0, value: hasOthers ? ['for this template'] : [] };
      return {
        sentence: say`${subject} created ${hasOthers ? sets.replace(' ', ' new ') : sets}.`,
        evidence: {
          cells: [countCell('Wanted', count, 'ReplicaSet'), have, { title: 'So it creates', count, value: count === 1 ? name : [] }],
        },
        note: 'Each version of the pod template gets its own ReplicaSet.',
        messages: [...watchBefore(tree, span), messageOf(tree, write.request, `create ${count === 1 ? 'ReplicaSet' : sets}`, 'create')],
      };
    }
    const [from] = sizesOf(tree, write);
    const [, to] = sizesOf(tree, acts.findLast((act) => act.writes[0]?.object === write.object)?.writes[0] ?? write);
    const wanted = tree.source.objectAt<Scaled>(span.object, span.startUs)?.spec.replicas ?? to;
    const which = count > 1 || hasOthers ? sets : 'the ReplicaSet';
    const isOld = count === 1 && topic === 'down' && to < wanted;
    return {
      sentence: say`${subject} scaled ${isOld ? 'the old ReplicaSet' : which} ${topic}${count === 1 ? ` to ${to}` : ''}.`,
      evidence: {
        cells: [
          countCell('Wanted', wanted, 'pod'),
          cell('ReplicaSet', name),
          cell('So it sets', say`replicas: ${from} \u2192 ${strong(String(to))}`),
        ],
      },
      note:
        to === wanted
          ? 'It only changes a number. The ReplicaSet controller handles the pods.'
          : 'A rollout moves the replicas from one ReplicaSet to another.',
      messages: [...watchBefore(tree, span), messageOf(tree, write.request, `scale ReplicaSet to ${to}`, 'scale')],
    };
  },
});

interface Scaled extends KubeObject {
  readonly spec: { readonly replicas?: number };
}

function sizesOf(tree: SpanTree, write: Write): readonly [from: number, to: number] {
  const { before, after } = tree.versions<Scaled>(write);
  return [before?.spec.replicas ?? 0, after?.spec.replicas ?? 0];
}
