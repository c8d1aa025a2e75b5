// The runtime serves exec, attach or port-forward.
import { subjectOf } from '../actors.ts';
import { defineCard } from '../card.ts';
import { messageOf } from '../messages.ts';
import { kubeletAndRuntime } from '../pod-work.ts';
import { nameOf, say } from '../wording.ts';
import { decisionCells } from './observed.ts';

const DEEDS: Readonly<Record<string, string>> = { exec: 'ran your command in', attach: 'attached you to', connect: 'connected you to' };

export const session = defineCard({
  find: (span) =>
    span.kind === 'runtime' && span.verb in DEEDS && span.object.startsWith('pods/')
      ? [{ span, topic: `${span.verb} ${span.code}`, writes: [] }]
      : undefined,
  describe([{ span }], tree) {
    const [kubelet, runtime] = kubeletAndRuntime(span);
    const pod = span.object.split(/[/:]/).slice(0, 3).join('/');
    const call = messageOf(tree, span);
    const isFailed = span.code > 0;
    const failure = span.verb === 'connect' ? 'could not connect you to' : `reported exit code ${span.code} from`;
    return {
      ...(isFailed && { isFailed }),
      actors: [runtime, kubelet],
      sentence: say`${subjectOf(runtime)} ${isFailed ? failure : (DEEDS[span.verb] ?? '')} pod ${nameOf(pod)}.`,
      evidence: { cells: decisionCells(tree, span) },
      messages: [
        { ...call, span: span.cause, from: { part: 'api' }, to: kubelet },
        { ...call, ...(isFailed && { isFailed }) },
      ],
      objects: [pod],
    };
  },
});
