// The controller of a workload creates or deletes pods.
import type { StatefulSet } from '../../../../api/apps/stateful-set/types.ts';
import { counted } from '../../../../base/text/phrases.ts';
import type { EvidenceCell } from '../../../../clients/drawing/flow-types.ts';
import { actorOf, subjectOf } from '../actors.ts';
import { type Act, type Acts, defineCard, writtenObjects } from '../card.ts';
import { messageOf, watchBefore } from '../messages.ts';
import type { SpanTree, Write } from '../span-tree.ts';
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
    const { cells, isPartial } = comparison(acts, verb);
    const limit = isPartial ? limitOf(acts, tree, verb) : undefined;
    return {
      sentence: say`${subjectOf(actorOf(tree, span))} ${verb}d ${pods}${withClaims}.`,
      evidence: { cells: [...cells, countCell(limit?.title ?? `So it ${verb}s`, length, 'pod')] },
      note:
        limit?.note ??
        (span.object.startsWith('statefulsets/') && length === 1
          ? 'A StatefulSet’s pods keep their names and their claims.'
          : verb === 'create'
            ? created
            : 'A deleted pod is Terminating until its kubelet has stopped it.'),
      messages: [
        ...watchBefore(tree, span),
        ...claims.slice(0, 1).map((claim) => messageOf(tree, claim.request, `create claim ${nameOf(claim.object)}`, 'create')),
        messageOf(tree, request, `${verb} ${counted(length, 'pod')}`, verb),
      ],
    };
  },
});

/** The numbers come from the span, because the controller's cache can be behind etcd. */
function comparison(acts: Acts, verb: Write['verb']): { readonly cells: readonly EvidenceCell[]; readonly isPartial: boolean } {
  const sumOfLast = (passes: readonly Act[], pattern: RegExp): number => {
    const byOwner = new Map(passes.map(({ span }) => [span.object, Number(pattern.exec(span.saw)?.[1])]));
    return [...byOwner.values()].reduce((total, count) => total + count, 0);
  };
  const [wanted, had] = [sumOfLast(acts, /^(\d+) wanted, /), sumOfLast(acts.toReversed(), /^\d+ wanted, (\d+) /)];
  const left = (verb === 'create' ? wanted - had : had - wanted) - writtenObjects(acts).length;
  const cells = [countCell('Wanted', wanted, 'pod'), countCell('Have', had, 'pod')];
  if (left >= 0) return { cells, isPartial: left > 0 };
  // More pods went away between the passes that the step folds.
  if (left < 0 && verb === 'create' && acts.length > 1)
    return { cells: [...cells, countCell('Then loses', -left, 'pod')], isPartial: false };
  return { cells: observedCells(acts[0].span, '').slice(0, 1), isPartial: false };
}

/** Why the controller closed only a part of the gap. */
function limitOf(acts: Acts, tree: SpanTree, verb: Write['verb']): { readonly title: string; readonly note?: string } {
  const requests = acts.flatMap(({ span }) => tree.children(span, 'request'));
  if (requests.some((request) => request.verb === verb && request.object.startsWith('pods/') && request.code >= 400))
    return { title: `It can only ${verb}`, note: `It tried to ${verb} more, but the API server refused.` };
  const { object, startUs } = acts[0].span;
  const title = `So it first ${verb}s`;
  const isOrdered =
    object.startsWith('statefulsets/') && tree.source.objectAt<StatefulSet>(object, startUs)?.spec.podManagementPolicy !== 'Parallel';
  const note = `This StatefulSet ${verb}s one pod at a time, and waits until it is ${verb === 'create' ? 'ready' : 'gone'}.`;
  return { title, ...(isOrdered && { note }) };
}
