// A container ends with an error, although the kubelet did not stop it.
import type { Pod } from '../../../../api/core/pod/types.ts';
import { subjectOf } from '../actors.ts';
import { defineCard, resultUs } from '../card.ts';
import { messageOf } from '../messages.ts';
import { kubeletAndRuntime, otherPods, podOf, reportedUs } from '../pod-work.ts';
import { cell, durationText, nameOf, say } from '../wording.ts';

export const containerExit = defineCard({
  find(span, tree) {
    if (span.kind !== 'runtime' || span.verb !== 'exit') return undefined;
    const start = tree.get(span.cause);
    if (span.code === 0 || start?.verb === 'stop') return [];
    // The first crash stands for all later ones.
    const first = tree
      .workOn(podOf(span))
      .find((sync) => tree.children(sync, 'runtime').some(({ verb, object }) => verb === 'start' && object === span.object));
    return first === undefined || first.id === start?.cause
      ? [{ span, topic: '', writes: [], atUs: reportedUs(tree, podOf(span), span) }]
      : [];
  },
  describe(acts, tree) {
    const [{ span }] = acts;
    const [kubelet, runtime] = kubeletAndRuntime(span);
    const start = tree.get(span.cause);
    const ran = start ? [cell('Ran for', durationText(Math.max(0, span.startUs - start.endUs)))] : [];
    const { containerStatuses = [], initContainerStatuses = [] } = tree.source.objectAt<Pod>(podOf(span), resultUs(acts[0]))?.status ?? {};
    const status = [...containerStatuses, ...initContainerStatuses].find(({ name }) => span.object.endsWith(`/${name}`));
    const reason = (status?.state?.terminated ?? status?.lastState?.terminated)?.reason;
    return {
      actors: [runtime, kubelet],
      sentence: say`${subjectOf(runtime)} reported that the container ${reason === 'OOMKilled' ? 'ran out of memory' : 'crashed'}.`,
      evidence: { cells: [cell('Container', nameOf(span.object)), ...ran, cell('Exit code', String(span.code), 'failed')] },
      note: otherPods(acts, 'Containers also crashed in'),
      messages: [{ ...messageOf(tree, span, `exit code ${span.code}`, 'exit'), isFailed: true }],
      objects: [podOf(span)],
      isFailed: true,
    };
  },
});
