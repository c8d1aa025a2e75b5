// The kubelet grows the file system of an expanded claim. That has no span, so this rule reads the pods' records.
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Actor } from '../../../pictures/flow-types.ts';
import { actorOf } from '../actors.ts';
import { definePodRule, type Description, kubeletSentence, type PodAct } from '../pod-work.ts';
import type { SpanTree, Write } from '../span-tree.ts';
import { cell, nameOf } from '../wording.ts';

export const volumeGrowth = definePodRule({
  find: () => undefined,
  expected: (tree) =>
    tree
      .userWrites()
      .filter(({ object, verb }) => verb === 'update' && object.startsWith('persistentvolumeclaims/'))
      .flatMap((write) =>
        tree.source.listAt<Pod>('pods', write.commit.endUs).flatMap((pod) => growthActs(tree, write, pod)),
      ),
});

function growthActs(
  tree: SpanTree,
  { object, serve }: Write,
  { metadata, spec: { nodeName: host = '' } }: Pod,
): readonly PodAct[] {
  return tree.source.podRecords(metadata.uid).flatMap((record) => {
    if (record.kind !== 'growth' || !object.endsWith(`/${record.name}`)) return [];
    const { name, atUs, capacity } = record;
    const span = tree.spans.find(({ kind, revision }) => kind === 'commit' && revision === record.revision);
    const kubelet: Actor = { part: 'kubelet', machine: host };
    const describe = (): Description => ({
      actors: [kubelet],
      name: 'kubelet',
      sentence: kubeletSentence({ host }, `grew the file system of claim ${name} to ${capacity}`),
      evidence: { cells: [cell('Pod', nameOf(metadata.name)), cell('Capacity', capacity, 'passed')] },
      note: 'This needs allowVolumeExpansion in the StorageClass, but no restart. Only now does the claim show its new size.',
      messages: [
        {
          span: serve.id,
          timeUs: atUs,
          kind: 'request',
          from: kubelet,
          to: actorOf(tree, serve),
          labels: ['new capacity', 'status'],
        },
      ],
      objects: [object],
    });
    return span ? [{ span, topic: object, writes: [], atUs, describe }] : [];
  });
}
