// The kubelet stops a pod, or finds that its containers have finished. It then removes the object of a deleted pod.
import type { Pod } from '../../../../api/core/pod/types.ts';
import type { SpanRow } from '../../picture-types.ts';
import { subjectOf } from '../actors.ts';
import { defineCard } from '../card.ts';
import { messageOf, watchBefore } from '../messages.ts';
import { isAssumedAt, isPodSync, kubeletAndRuntime, otherPods, podsSummary } from '../pod-work.ts';
import { endOf, type SpanTree } from '../span-tree.ts';
import { brief, cell, durationText, nameOf, say, strong } from '../wording.ts';

export const podStop = defineCard({
  find(span, tree) {
    if (!isPodSync(span) || (span.verb !== 'stop' && span.verb !== 'cleanup')) return undefined;
    if (span.verb === 'cleanup') return [];
    const removal = tree
      .workOn(span.object)
      .flatMap((sync) => (sync.verb === 'cleanup' ? tree.writes(sync) : []))
      .filter(({ verb }) => verb === 'delete');
    return [
      {
        span,
        topic: span.saw.startsWith('All containers') ? 'finished' : 'stop',
        writes: removal.length > 0 ? removal : tree.writes(span),
      },
    ];
  },
  describe(acts, tree) {
    const killed = acts.filter((act) => isKill(slowestStop(tree, act.span))).length;
    const [{ span, topic, writes }] = acts;
    const actors = kubeletAndRuntime(span);
    const pod = nameOf(span.object);
    const write = writes.at(-1);
    if (topic === 'finished') {
      const phase = (write && tree.versions<Pod>(write).after?.status.phase) ?? 'ended';
      const isAssumed = phase === 'Succeeded' && isAssumedAt(tree, span);
      return {
        sentence: say`${subjectOf(actors[0])} reported that the pod has ${phase.toLowerCase()}${isAssumed ? ' (assumed)' : ''}.`,
        evidence: {
          cells: [
            cell('Pod', pod),
            cell('Containers', 'all have ended'),
            cell('Phase', phase, phase === 'Failed' ? 'failed' : isAssumed ? undefined : 'passed'),
          ],
        },
        note: otherPods(acts),
        messages: [messageOf(tree, write?.request ?? span, `pod has ${phase.toLowerCase()}`, 'status')],
        ...(phase === 'Failed' && { isFailed: true }),
      };
    }
    const stop = slowestStop(tree, span);
    const removal = write?.verb === 'delete' ? [messageOf(tree, write.request, 'remove the stopped pod', 'remove')] : [];
    const signal = stop
      ? [
          cell('Signal', isKill(stop) ? 'SIGTERM, then SIGKILL' : brief(stop.decided, 48)),
          cell('Took', durationText(endOf(stop) - stop.startUs)),
        ]
      : [cell('Containers', 'none was running')];
    const others =
      killed > 0 && killed < acts.length
        ? `${killed} of the ${acts.length} pods did not exit on SIGTERM, and got SIGKILL.`
        : otherPods(acts);
    const labels = span.saw.includes('being deleted') ? ['pod is Terminating', 'watch'] : [];
    return {
      actors,
      sentence: say`${subjectOf(actors[0])} had the ${strong('runtime')} stop pod ${pod}.`,
      ...podsSummary(acts, 'stopped'),
      evidence: { cells: [...signal, ...removal.map(() => cell('Pod object', 'removed'))] },
      note: `${/is evicted\. ([^.]*\.)/.exec(span.saw)?.[1] ?? ''} ${others}`.trim(),
      messages: [...watchBefore(tree, span, ...labels), messageOf(tree, stop ?? span, 'stop the containers', 'stop'), ...removal],
    };
  },
});

/** A pod has stopped when its last container has. */
function slowestStop(tree: SpanTree, sync: SpanRow): SpanRow | undefined {
  const stops = tree.children(sync, 'runtime').filter(({ verb }) => verb === 'stop');
  return stops.sort((one, other) => endOf(other) - other.startUs - (endOf(one) - one.startUs))[0];
}

function isKill(stop: SpanRow | undefined): boolean {
  return stop?.decided.includes('SIGKILL') === true;
}
