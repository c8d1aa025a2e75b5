// The controller of a workload creates or deletes pods.
import { counted } from '../../../../base/text/phrases.ts';
import type { EvidenceCell } from '../../../../clients/drawing/flow-types.ts';
import { actorOf, subjectOf } from '../actors.ts';
import { type Acts, defineCard, writtenObjects } from '../card.ts';
import { messageOf, watchBefore } from '../messages.ts';
import type { Write } from '../span-tree.ts';
import { countCell, nameOf, say } from '../wording.ts';
import { observedCells } from './observed.ts';

const OWNERS = /^(?:replicasets|replicationcontrollers|statefulsets|daemonsets|jobs)\//;

export const replicas = defineCard({
  role: 'loop',
  find(span, tree) {
    if (span.kind !== 'reconcile' || span.did === '' || !OWNERS.test(span.object)) return undefined;
    const all = tree.writes(span).filter(({ object }) => object.startsWith('pods/'));
    const acts = ['delete', 'create']
      .map((verb) => ({ span, topic: `${span.component} ${verb}`, writes: all.filter((write) => write.verb === verb) }))
      .filter(({ writes }) => writes.length > 0);
    return acts.length > 0 ? acts : undefined;
  },
  describe(acts, tree) {
    const [{ span, writes }] = acts;
    const { verb, request, object } = writes[0] as Write;
    const { length } = writtenObjects(acts);
    const pods = length === 1 ? `pod ${nameOf(object)}` : counted(length, 'pod');
    const claims = tree.writes(span).filter((write) => write.verb === 'create' && write.object.startsWith('persistentvolumeclaims/'));
    const withClaims = claims.length > 0 && length === 1 ? ` and its ${claims.length === 1 ? 'claim' : 'claims'}` : '';
    const created =
      length === 1
        ? 'A new pod is only a record in etcd, until a node runs it.'
        : 'New pods are only records in etcd, until a node runs them.';
    return {
      sentence: say`${subjectOf(actorOf(tree, span))} ${verb}d ${pods}${withClaims}.`,
      evidence: { cells: [...comparison(acts), countCell(`So it ${verb}s`, length, 'pod')] },
      note:
        span.object.startsWith('statefulsets/') && length === 1
          ? 'A StatefulSet’s pods keep their names and their claims.'
          : verb === 'create'
            ? created
            : 'A deleted pod is Terminating until its kubelet has stopped it.',
      messages: [
        ...watchBefore(tree, span),
        ...claims.slice(0, 1).map((claim) => messageOf(tree, claim.request, `create claim ${nameOf(claim.object)}`, 'create')),
        messageOf(tree, request, `${verb} ${counted(length, 'pod')}`, verb),
      ],
    };
  },
});

/** The numbers come from the span, because the controller's cache can be behind etcd. */
function comparison(acts: Acts): readonly EvidenceCell[] {
  const firstOfOwner = new Map(acts.toReversed().map(({ span }) => [span.object, /^(\d+) wanted, (\d+) /.exec(span.saw)]));
  const seen = [...firstOfOwner.values()];
  const sum = (index: number): number => seen.reduce((total, match) => total + Number(match?.[index]), 0);
  const explainsCount = Math.abs(sum(1) - sum(2)) >= writtenObjects(acts).length;
  return explainsCount
    ? [countCell('Wanted', sum(1), 'pod'), countCell('Have', sum(2), 'pod')]
    : observedCells(acts[0].span, '').slice(0, 1);
}
