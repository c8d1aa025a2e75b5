// The kubelet cannot start a container. A failure that a retry has overcome is no step.
import type { SpanRow } from '../../picture-types.ts';
import { subjectOf } from '../actors.ts';
import { defineCard, resultUs } from '../card.ts';
import { messageOf, watchBefore } from '../messages.ts';
import { isPodSync, kubeletAndRuntime, otherPods, reportedUs, runtimeCells } from '../pod-work.ts';
import { brief, cell, code, nameOf, say } from '../wording.ts';

const CRASH_LOOP = 'CrashLoopBackOff';

export const startFailure = defineCard({
  role: 'failure',
  find(span, tree) {
    if (!isPodSync(span) || !isFailure(span)) return undefined;
    const work = tree.workOn(span.object);
    if (work.find(isFailure) !== span) return [];
    const last = work.findLast((each) => isFailure(each) || each.did.startsWith('started')) ?? span;
    const isLoop = span.did.includes(CRASH_LOOP);
    const isPull = tree.children(span, 'runtime').find(({ code }) => code > 0)?.verb === 'pull';
    // In a crash loop the container runs for a moment after each wait.
    const isOvercome = !isFailure(last) && (!isLoop || tree.source.nowUs - last.endUs > 30_000_000);
    return isOvercome
      ? []
      : [
          {
            span,
            topic: isLoop ? CRASH_LOOP : isPull ? 'pull' : '',
            writes: [],
            atUs: isLoop ? (tree.writes(span)[0]?.commit ?? span).endUs : reportedUs(tree, span.object, span),
          },
        ];
  },
  describe(acts, tree) {
    const [{ span, topic }] = acts;
    const [kubelet, runtime] = kubeletAndRuntime(span);
    const calls = tree.children(span, 'runtime');
    const failed = calls.find(({ code }) => code > 0);
    const reason = span.did.slice(span.did.indexOf(': ') + 2);
    const pod = nameOf(span.object);
    const message = failed ? messageOf(tree, failed) : messageOf(tree, span, topic || 'cannot start the pod', 'wait');
    const common = { messages: [...watchBefore(tree, span), { ...message, isFailed: true }], isFailed: true } as const;
    if (failed?.verb === 'pull')
      return {
        ...common,
        actors: [runtime, kubelet],
        name: 'Runtime',
        sentence: say`${subjectOf(runtime)} could not pull the image ${code(brief(failed.object, 48))}.`,
        evidence: { cells: [...runtimeCells(calls).slice(0, 3), cell('Start', 'Not reached', 'skipped')] },
        note: `${brief(failed.saw || failed.decided, 80)}. ${otherPods(acts) || 'The kubelet keeps retrying.'}`,
      };
    const because = topic === '' ? tree.source.why(span.object, resultUs(acts[0]))?.because : undefined;
    return {
      ...common,
      sentence: say`${subjectOf(kubelet)} ${topic === '' ? `could not start pod ${pod}` : 'now waits before each restart'}.`,
      evidence: { cells: [cell('Pod', pod), cell('Reason', topic || brief(because || reason, 100), 'failed')] },
      note:
        otherPods(acts, topic === '' ? 'The start also failed for' : undefined) ||
        (topic === '' ? 'The kubelet keeps retrying.' : 'The container keeps exiting. The wait doubles, up to 5 minutes.'),
    };
  },
});

function isFailure({ did }: SpanRow): boolean {
  return did.startsWith('could not start');
}
