// The kubelet stops a pod, or finds that its containers have finished. It then removes the object of a deleted pod.
import type { Pod } from '../../../../api/core/pod/types.ts';
import { subjectOf } from '../actors.ts';
import { defineCard } from '../card.ts';
import { messageOf, watchBefore } from '../messages.ts';
import { isPodSync, kubeletAndRuntime, otherPods } from '../pod-work.ts';
import { endOf } from '../span-tree.ts';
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
    const [{ span, topic, writes }] = acts;
    const actors = kubeletAndRuntime(span);
    const pod = nameOf(span.object);
    const write = writes.at(-1);
    if (topic === 'finished') {
      const phase = (write && tree.versions<Pod>(write).after?.status.phase) ?? 'ended';
      return {
        sentence: say`${subjectOf(actors[0])} reported that the pod has ${phase.toLowerCase()}.`,
        evidence: {
          cells: [cell('Pod', pod), cell('Containers', 'all have ended'), cell('Phase', phase, phase === 'Failed' ? 'failed' : 'passed')],
        },
        note: otherPods(acts),
        messages: [messageOf(tree, write?.request ?? span, `pod has ${phase.toLowerCase()}`, 'status')],
        ...(phase === 'Failed' && { isFailed: true }),
      };
    }
    const stop = tree.children(span, 'runtime').find(({ verb }) => verb === 'stop');
    const removal = write?.verb === 'delete' ? [messageOf(tree, write.request, 'remove the stopped pod', 'remove')] : [];
    const signal = stop
      ? [cell('Signal', brief(stop.decided, 48)), cell('Took', durationText(endOf(stop) - stop.startUs))]
      : [cell('Containers', 'none was running')];
    const labels = span.saw.includes('being deleted') ? ['pod is Terminating', 'watch'] : [];
    return {
      actors,
      sentence: say`${subjectOf(actors[0])} had the ${strong('runtime')} stop pod ${pod}.`,
      evidence: { cells: [...signal, ...removal.map(() => cell('Pod object', 'removed'))] },
      note: `${/is evicted\. ([^.]*\.)/.exec(span.saw)?.[1] ?? ''} ${otherPods(acts)}`.trim(),
      messages: [...watchBefore(tree, span, ...labels), messageOf(tree, stop ?? span, 'stop the containers', 'stop'), ...removal],
    };
  },
});
