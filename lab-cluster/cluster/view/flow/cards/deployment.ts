// The Deployment controller creates a ReplicaSet, or changes its size.
import type { KubeObject } from '../../../../api/shared/object/object.ts';
import { counted } from '../../../../base/text/phrases.ts';
import type { EvidenceCell } from '../../../../clients/drawing/flow-types.ts';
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
    const owner = tree.source.objectAt<Scaled>(span.object, span.startUs);
    const wanted = owner?.spec.replicas ?? to;
    const rollout = owner && to !== wanted ? rolloutStep(tree, owner, write, to) : undefined;
    const which = count > 1 || hasOthers ? sets : 'the ReplicaSet';
    const isOld = count === 1 && topic === 'down' && to < wanted;
    return {
      sentence: say`${subject} scaled ${isOld ? 'the old ReplicaSet' : which} ${topic}${count === 1 ? ` to ${to}` : ''}.`,
      evidence: {
        cells: [
          countCell('Wanted', wanted, 'pod'),
          rollout?.have ?? cell('ReplicaSet', name),
          cell('So it sets', say`${rollout?.field ?? 'replicas'}: ${from} \u2192 ${strong(String(to))}`),
        ],
      },
      note: rollout?.note ?? 'It only changes a number. The ReplicaSet controller handles the pods.',
      messages: [...watchBefore(tree, span), messageOf(tree, write.request, `scale ReplicaSet to ${to}`, 'scale')],
    };
  },
});

interface Scaled extends KubeObject {
  readonly spec: { readonly replicas?: number; readonly strategy?: { readonly type?: string } };
}

/** In a rollout, only the sizes of all ReplicaSets together explain the change of one. */
function rolloutStep(
  tree: SpanTree,
  owner: Scaled,
  write: Write,
  to: number,
): { readonly have: EvidenceCell; readonly field: string; readonly note: string } {
  const [from] = sizesOf(tree, write);
  const revisionOf = ({ metadata }: Scaled): number => Number(metadata.annotations?.['deployment.kubernetes.io/revision'] ?? 0);
  const isWritten = ({ metadata }: Scaled): boolean => write.object.endsWith(`/${metadata.name}`);
  const total = (some: readonly Scaled[]): number => some.reduce((sum, set) => sum + (isWritten(set) ? from : (set.spec.replicas ?? 0)), 0);
  const sets = tree.source
    .listAt<Scaled>('replicasets', write.commit.endUs)
    .filter(({ metadata }) => metadata.ownerReferences?.some(({ uid }) => uid === owner.metadata.uid))
    .sort((one, other) => revisionOf(other) - revisionOf(one));
  // Recreate scales down before the new ReplicaSet exists.
  const recreates = owner.spec.strategy?.type === 'Recreate';
  const newest = recreates ? [] : sets.slice(0, 1);
  return {
    have: { title: 'Have', count: total(sets), value: [`(${total(sets) - total(newest)} old, ${total(newest)} new)`] },
    field: `${newest.some(isWritten) ? 'new' : 'old'} replicas`,
    note: recreates
      ? 'The Recreate strategy removes all old pods before it creates new ones.'
      : to < from
        ? 'A rollout removes only as many pods as maxUnavailable allows.'
        : 'A rollout adds only as many extra pods as maxSurge allows.',
  };
}

function sizesOf(tree: SpanTree, write: Write): readonly [from: number, to: number] {
  const { before, after } = tree.versions<Scaled>(write);
  return [before?.spec.replicas ?? 0, after?.spec.replicas ?? 0];
}
