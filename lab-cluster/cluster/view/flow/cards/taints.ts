// The node lifecycle controller taints a node, and the taint eviction controller deletes its pods.
import type { KubeNode, Taint } from '../../../../api/core/node/types.ts';
import type { Pod } from '../../../../api/core/pod/types.ts';
import { listed } from '../../../../base/text/phrases.ts';
import { noExecuteTaints, toleratedSeconds } from '../../../../api/core/node/toleration-time.ts';
import { defineCard, writtenObjects } from '../card.ts';
import type { SpanTree, Write } from '../span-tree.ts';
import { brief, cell, countCell, distinct, nameOf } from '../wording.ts';
import { observed } from './observed.ts';

const CAUSES: Readonly<Record<string, string>> = {
  unschedulable: 'is cordoned',
  unreachable: 'is unreachable',
  'not-ready': 'is not ready',
  'network-unavailable': 'has no network',
  'disk-pressure': 'is low on disk space',
  'memory-pressure': 'is low on memory',
  'pid-pressure': 'is low on process IDs',
};

export const nodeTaint = defineCard({
  find: (span, tree) => (span.object.startsWith('nodes/') && span.did.startsWith('tainted ') ? observed.find(span, tree) : undefined),
  describe(acts, tree) {
    const plain = observed.describe(acts, tree);
    const node = acts[0].span.object;
    const added = acts.flatMap(({ writes }) => writes.filter(({ object }) => object === node)).flatMap((write) => addedTaints(tree, write));
    if (added.length === 0) return plain;
    const causes = distinct(added.map((taint) => CAUSES[shortKey(taint)] ?? 'has a problem'));
    const evicts = added.some(({ effect }) => effect === 'NoExecute');
    const effects = `NoSchedule keeps new pods away.${evicts ? ' NoExecute also evicts running pods.' : ''}`;
    return {
      ...plain,
      evidence: { cells: [cell('Observed', `${nameOf(node)} ${listed(causes)}`), cell('So it adds', taintsText(added))] },
      note: plain.note ? `${effects} ${plain.note}` : effects,
    };
  },
});

export const taintEviction = defineCard({
  find: (span, tree) =>
    span.component === 'taint-eviction-controller' && span.did.startsWith('deleted ') ? observed.find(span, tree) : undefined,
  describe(acts, tree) {
    const plain = observed.describe(acts, tree);
    const cases = acts.flatMap(({ span }) => {
      const pod = tree.source.objectAt<Pod>(span.object, span.startUs);
      const node = pod && tree.source.objectAt<KubeNode>(`nodes/${pod.spec.nodeName}`, span.startUs);
      const taints = node ? noExecuteTaints(node) : [];
      const seconds = pod && toleratedSeconds(pod, taints);
      return typeof seconds === 'number' ? [{ taints, seconds }] : [];
    });
    if (cases.length === 0) return plain;
    const times = distinct(cases.map(({ seconds }) => seconds)).sort((one, other) => one - other);
    const hasWaited = times.some((seconds) => seconds > 0);
    return {
      ...plain,
      evidence: {
        cells: [
          cell('Taint', taintsText(cases.flatMap(({ taints }) => taints))),
          cell('Tolerated', hasWaited ? `for ${distinct([times[0], times.at(-1)]).join(' to ')} s` : 'not at all'),
          countCell('So it deletes', writtenObjects(acts).length, 'pod'),
        ],
      },
      note: hasWaited
        ? 'That time is up. A pod sets it with tolerationSeconds.'
        : 'A NoExecute taint evicts a pod at once, unless the pod tolerates it.',
    };
  },
});

function addedTaints(tree: SpanTree, write: Write): readonly Taint[] {
  const { before, after } = tree.versions<KubeNode>(write);
  const old = before?.spec.taints ?? [];
  return after?.spec.taints?.filter(({ key, effect }) => !old.some((taint) => taint.key === key && taint.effect === effect)) ?? [];
}

function shortKey({ key }: Taint): string {
  return key.replace('node.kubernetes.io/', '');
}

function taintsText(taints: readonly Taint[]): string {
  return brief(listed(distinct(taints.map((taint) => `${shortKey(taint)}:${taint.effect}`))), 80);
}
