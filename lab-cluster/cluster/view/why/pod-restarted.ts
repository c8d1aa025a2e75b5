// Why has a pod restarted that works now? Its container ended before.
import type { Pod } from '../../../api/core/pod/types.ts';
import { parseDateMs } from '../../../base/sim/parse-date.ts';
import { containerEnd } from './container-end.ts';
import { defineQuestion } from './question.ts';
import { counted } from '../../../base/text/phrases.ts';

/** After this time the kubelet, too, forgets the back-off of a container. */
const RECOVERED_MS = 600_000;

export const podRestarted = defineQuestion<Pod>({
  kinds: ['Pod'],
  cause: 'container-crashes',
  answer(pod, source) {
    const status = pod.status.containerStatuses?.find(({ lastState }) => lastState?.terminated !== undefined);
    const end = status?.lastState?.terminated;
    if (status === undefined || end === undefined) return undefined;
    const found = containerEnd(pod, status, end, source);
    const state = `is running again after ${counted(status.restartCount, 'restart')}`;
    const isOver = source.dateMs - parseDateMs(end.finishedAt ?? status.state?.running?.startedAt ?? '') > RECOVERED_MS;
    return { state, ...found, ...(isOver && { isHarmless: true, isExamined: true }) };
  },
});
