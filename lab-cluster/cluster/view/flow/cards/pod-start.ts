// The kubelet has the runtime start the containers of a pod, for the first time or again.
import type { SpanRow } from '../../picture-types.ts';
import { subjectOf } from '../actors.ts';
import { defineCard, resultUs } from '../card.ts';
import { messageOf, watchBefore } from '../messages.ts';
import { isPodSync, kubeletAndRuntime, otherPods, reportedUs, runtimeCells } from '../pod-work.ts';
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
    const pod = tree.source.objectAt(span.object, span.endUs);
    const assumed = pod && tree.source.isAssumed(pod) ? 'The simulation only assumes that this program works.' : '';
    const [first = span] = syncs;
    // The kubelet stops a container whose probe fails, so no crash comes before that restart.
    const isKilled = topic === 'restart' && tree.get(tree.get(span.cause)?.cause ?? 0)?.verb === 'stop';
    const why = isKilled ? tree.source.why(span.object, resultUs(acts[0])) : undefined;
    const [probe] = /(?:liveness|startup) probe/.exec(why?.text ?? '') ?? [];
    const isFailed = probe !== undefined;
    const labels = tree.get(first.cause)?.verb === 'added' ? [`pod bound to ${span.host}`, 'new pod'] : [];
    return {
      actors,
      sentence: say`${subjectOf(actors[0])} had the ${strong('runtime')} ${topic === 'start' ? `start pod ${nameOf(span.object)}` : 'restart the container'}.`,
      evidence: { cells: runtimeCells(calls) },
      ...(isFailed && { isFailed }),
      note: isFailed ? `Its ${probe} failed, so the kubelet had stopped it.` : `${assumed} ${otherPods(acts)}`.trim(),
      messages: [
        ...watchBefore(tree, first, ...labels),
        messageOf(tree, calls[0] ?? span, verbs.join(', ').replace('sandbox', 'sandbox, IP'), 'start'),
      ],
    };
  },
});
