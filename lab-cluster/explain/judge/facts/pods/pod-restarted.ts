// Why has a pod restarted that works now? Its container ended before.
import { isPodTerminal, lastingStatuses } from '../../../../api/core/pod/readiness.ts';
import type { ContainerStatus, Pod } from '../../../../api/core/pod/types.ts';
import { parseDateMs } from '../../../../base/sim/parse-date.ts';
import { reports } from '../../kubernetes-messages.ts';
import { isAboutContainer, newestEvent } from '../../object-events.ts';
import { defineQuestion, type Finding, type WhySource } from '../../question.ts';
import { restartCauses } from '../../wording/container-end.ts';
import { inState } from '../../wording/shared.ts';
import { containerEnd, failedProbeEnd } from './container-end.ts';

/** After this time the kubelet, too, forgets the back-off of a container. */
const RECOVERED_MS = 600_000;
/** After a longer run, the first end of a container is an accident. */
const FIRST_RUN_MS = 60_000;
/** A tick promises this much time. */
const PROMISED_MS = 300_000;
const MARGIN_MS = 10_000;

export const podRestarted = defineQuestion<Pod>({
  kinds: ['Pod'],
  cause: 'container-crashes',
  answer(pod, source) {
    if (isPodTerminal(pod)) return undefined;
    const restarted = lastingStatuses(pod).filter(
      (each) => each.lastState?.terminated !== undefined && !wasReplaced(pod, each, source),
    );
    const looping = restarted.find((each) => isLooping(each, source.dateMs) && !endedByFault(pod, each, source));
    const status = looping ?? restarted[0];
    const end = status?.lastState?.terminated;
    if (status === undefined || end === undefined) return undefined;
    const found = containerEnd(pod, status, end, source);

    const isOver = source.dateMs - parseDateMs(end.finishedAt ?? status.state?.running?.startedAt ?? '') > RECOVERED_MS;
    const isInLoop = looping !== undefined && !isOver;
    return {
      ...found,
      ...restartCauses.restarted({ isInLoop, restartCount: status.restartCount, found }),
      ...(looping === undefined && { type: 'recovered' }),
      ...(isOver && { type: 'long-recovered' }),
    };
  },
});

/**
 * A container that ignores SIGTERM stays ready for its whole grace period, although its liveness probe has given up.
 */
export function probeKill(pod: Pod, source: WhySource): Finding | undefined {
  const isKilled = ({ name, state, restartCount }: ContainerStatus): boolean =>
    restartCount === 0 &&
    state?.running !== undefined &&
    reports(newestEvent(source, pod, ['Killing'], isAboutContainer(name))?.message, 'killed-by-liveness');
  const killed = pod.spec.containers.some(({ livenessProbe }) => livenessProbe)
    ? lastingStatuses(pod).find(isKilled)
    : undefined;
  return killed && inState('restartingOnce', failedProbeEnd(pod, killed.name, source));
}

/** The kubelet ended the last run because the user changed the image, and the new one still runs. */
function wasReplaced(pod: Pod, { name, state, lastState }: ContainerStatus, source: WhySource): boolean {
  const { startedAt, finishedAt } = lastState?.terminated ?? {};
  const {
    message = '',
    lastTimestamp,
    count = 1,
  } = newestEvent(source, pod, ['Killing'], isAboutContainer(name)) ?? {};
  if (!state?.running || !startedAt || !finishedAt || !lastTimestamp) return false;
  // A second change moves the time of the event before the status follows.
  return (
    reports(message, 'killed-for-change') && startedAt < lastTimestamp && (lastTimestamp <= finishedAt || count > 1)
  );
}

/**
 * That end says nothing about the program: a fault or a user's command broke the container, and the new one is free of
 * that.
 */
function endedByFault(pod: Pod, status: ContainerStatus, source: WhySource): boolean {
  const { name, state, lastState, restartCount } = status;
  // Simplified: a reload forgets which ends a fault has caused. If the program is to blame, its next end shows that.
  if (source.continuesRun?.(pod, status)) return true;
  if (state?.running && restartCount === 1 && source.wasEditedInFirstRun?.(pod, name)) return true;
  const finishedAt = lastState?.terminated?.finishedAt;
  return Boolean(state?.running && finishedAt && source.hadFault?.(pod, name, finishedAt));
}

/** After its first restart, only a longer run tells an accident from a loop. */
export function mayEndAgain(status: ContainerStatus, dateMs: number, firstRunMs = Infinity): boolean {
  return status.restartCount === 1 && status.state?.running !== undefined && isLooping(status, dateMs, firstRunMs);
}

/** A container that has ended once, and would soon end again if that was no accident. */
export function unprovenRestart(pod: Pod, source: WhySource): ContainerStatus | undefined {
  return lastingStatuses(pod).find(
    (each) =>
      mayEndAgain(each, source.dateMs, PROMISED_MS) &&
      each.lastState?.terminated &&
      !wasReplaced(pod, each, source) &&
      !endedByFault(pod, each, source),
  );
}

/**
 * A container has recovered when it has run clearly longer than last time. After several restarts, that takes twice as
 * long.
 */
export function isLooping(
  { state, lastState, restartCount }: ContainerStatus,
  dateMs: number,
  firstRunMs = FIRST_RUN_MS,
): boolean {
  const [since, end] = [state?.running?.startedAt, lastState?.terminated];
  // A container that ended with its machine has no fault.
  if (end?.reason === 'Unknown') return false;
  if (!since || !end?.startedAt || !end.finishedAt) return state?.terminated === undefined;
  const [ranMs, runsMs] = [parseDateMs(end.finishedAt) - parseDateMs(end.startedAt), dateMs - parseDateMs(since)];
  return restartCount > 1 ? runsMs < 2 * ranMs + MARGIN_MS : ranMs < firstRunMs && runsMs < ranMs + MARGIN_MS;
}
