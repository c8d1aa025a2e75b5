// The kubelet has the runtime start the containers of a pod, for the first time or again.
import type { Pod } from '../../../../api/core/pod/types.ts';
import type { SpanRow } from '../../picture-types.ts';
import { subjectOf } from '../actors.ts';
import { type Acts, defineCard, resultUs } from '../card.ts';
import { messageOf, watchBefore } from '../messages.ts';
import { isPodSync, kubeletAndRuntime, otherPods, podsSummary, reportedUs, runtimeCells } from '../pod-work.ts';
import type { SpanTree } from '../span-tree.ts';
import { distinct, nameOf, say, strong } from '../wording.ts';

export const podStart = defineCard({
  find(span, tree) {
    if (!isPodSync(span)) return undefined;
    const start = tree.children(span, 'runtime').find(({ verb, code }) => verb === 'start' && code === 0);
    if (start === undefined) return undefined;
    const startsIt = (sync: SpanRow): boolean =>
      tree.children(sync, 'runtime').some(({ verb, object }) => verb === 'start' && object === start.object);
    const work = tree.workOn(span.object);
    const first = work.find(startsIt);
    // The first restart stands for all later ones.
    if (span !== first && span !== work.find((sync) => sync !== first && startsIt(sync))) return [];
    return [{ span, topic: span === first ? 'start' : 'restart', writes: [], atUs: reportedUs(tree, span.object, span) }];
  },
  describe(acts, tree) {
    const [{ span, topic }] = acts;
    const actors = kubeletAndRuntime(span);
    const syncs = topic === 'restart' ? [span] : tree.workOn(span.object).filter(isPodSync);
    const lastUs = acts.findLast((act) => act.span.object === span.object)?.span.endUs ?? 0;
    const calls = syncs.flatMap((sync) => tree.children(sync, 'runtime')).filter(({ code, startUs }) => code === 0 && startUs <= lastUs);
    const verbs = distinct(calls.map(({ verb }) => verb)).filter((verb) => verb !== 'create');
    const pod = tree.source.objectAt<Pod>(span.object, span.endUs);
    const started = calls.filter(({ verb }) => verb === 'start').map(({ object }) => object);
    const isOnlyInit =
      pod?.spec.containers.every(({ name }) => !started.includes(`${span.object}/${name}`)) === true &&
      pod.spec.initContainers?.some(({ name }) => started.includes(`${span.object}/${name}`)) === true;
    const deed =
      topic === 'start'
        ? `start ${isOnlyInit ? 'an init container of ' : ''}pod ${nameOf(span.object)}`
        : `restart container ${nameOf(started[0] ?? '')}`;
    const others = isOnlyInit ? otherPods(acts, 'Containers also started in') || 'The main containers wait for it.' : otherPods(acts);
    const assumed = assumption(acts, tree);
    // A saved sequence diagram has no cards, so the arrow says it too.
    const marked = (label: string): string => (assumed === '' ? label : `${label} (assumed)`);
    const [first = span] = syncs;
    // The kubelet stops a container whose probe fails, so no crash comes before that restart.
    const isKilled = topic === 'restart' && tree.get(tree.get(span.cause)?.cause ?? 0)?.verb === 'stop';
    const why = isKilled ? tree.source.why(span.object, resultUs(acts[0])) : undefined;
    const [field] = why?.cause?.field ?? [];
    const probe = field === 'livenessProbe' ? 'liveness probe' : field === 'startupProbe' ? 'startup probe' : undefined;
    const isFailed = probe !== undefined;
    const labels = tree.get(first.cause)?.verb === 'added' ? [`pod bound to ${span.host}`, 'new pod'] : [];
    return {
      actors,
      sentence: say`${subjectOf(actors[0])} had the ${strong('runtime')} ${deed}${deed.endsWith('…') ? '' : '.'}`,
      ...podsSummary(acts, `${topic}ed containers in`),
      evidence: { cells: runtimeCells(calls) },
      ...(isFailed && { isFailed }),
      note: isFailed ? `Its ${probe} failed, so the kubelet had stopped it.` : others,
      ...(assumed !== '' && !isFailed && { caveat: assumed, isAssumed: true }),
      messages: [
        ...watchBefore(tree, first, ...labels),
        messageOf(tree, calls[0] ?? span, ...[verbs.join(', ').replace('sandbox', 'sandbox, IP'), 'start'].map(marked), 'start'),
      ],
    };
  },
});

function assumption(acts: Acts, { source }: SpanTree): string {
  const pods = [...new Map(acts.map(({ span }) => [span.object, span.endUs]))].flatMap(([name, atUs]) => source.objectAt(name, atUs) ?? []);
  // The pods of one owner have the same images.
  const byOwner = new Map<string | undefined, boolean>();
  const { length } = pods.filter((pod) => {
    const { uid } = pod.metadata.ownerReferences?.[0] ?? pod.metadata;
    if (!byOwner.has(uid)) byOwner.set(uid, source.isAssumed(pod));
    return byOwner.get(uid);
  });
  const which = pods.length === 1 ? 'this pod' : length === pods.length ? 'these pods' : `${length} of the ${pods.length} pods`;
  return length === 0 ? '' : `The simulation only assumes that ${which} ${length === 1 ? 'works' : 'work'}.`;
}
