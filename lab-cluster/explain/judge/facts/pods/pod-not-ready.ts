// Why is a running pod not ready? Its readiness or startup probe fails, a readiness gate is open, or its node has gone.
import { isPodReady, lastingStatuses, podCondition } from '../../../../api/core/pod/readiness.ts';
import type { Probe } from '../../../../api/core/pod/spec/container.ts';
import type { ContainerStatus, Pod } from '../../../../api/core/pod/types.ts';
import { parseDateMs } from '../../../../base/sim/parse-date.ts';
import { withoutSecretValues } from '../../hidden-secrets.ts';
import { probeFieldIn } from '../../kubernetes-messages.ts';
import { containerNamed } from '../../owned-pods.ts';
import { defineQuestion, type Finding, hasRecovered, type WhySource } from '../../question.ts';
import { readinessCauses } from '../../wording/pod-not-ready.ts';
import { absentKubelet } from '../absent-component.ts';
import { probeFailureOf } from './container-end.ts';
import { coreDnsWait } from './coredns-waits.ts';
import { podRestarted, probeKill } from './pod-restarted.ts';

export const podNotReady = defineQuestion<Pod>({
  kinds: ['Pod'],
  cause: 'not-ready',
  answer(pod, source) {
    const { spec, status } = pod;
    if (status.phase !== 'Running') return undefined;
    if (isPodReady(pod)) return probeKill(pod, source);
    const absent = absentKubelet(source, spec.nodeName ?? '');
    if (absent !== undefined) {
      const isOff = source.lostMachine(spec.nodeName ?? '') === 'off';
      return {
        ...readinessCauses.noKubelet({ isOff, absent, pod }),
        cause: 'node-unavailable',
        lostNode: spec.nodeName,
      };
    }
    const killed = probeKill(pod, source);
    if (killed !== undefined) return killed;
    const unready = [...(status.containerStatuses ?? []), ...lastingStatuses(pod)].find(({ ready }) => !ready);
    return unready === undefined ? openGate(pod) : { container: unready.name, ...probeFinding(pod, unready, source) };
  },
});

function openGate(pod: Pod): Finding {
  const open = (pod.spec.readinessGates ?? []).filter(
    ({ conditionType }) => podCondition(pod, conditionType)?.status !== 'True',
  );
  if (open.length === 0) return readinessCauses.unreported({ pod });
  return { ...readinessCauses.gateOpen({ open }), cause: 'condition-unmet' };
}

/** A program may need this long after the delay of its readiness probe. */
const WARM_UP_SECONDS = 30;
/** A container may finish its work this much later than another one. */
const STRAGGLER_MS = 300_000;

function endedContainer(pod: Pod, name: string, finishedAt: string, source: WhySource): Finding {
  const other = pod.status.containerStatuses?.find(({ state }) => state?.terminated === undefined)?.name;
  // The phase of the pod follows a moment after its last container has ended.
  if (other === undefined)
    return { ...readinessCauses.containerEnded({ name }), cause: 'container-completes', type: 'transient' };
  return {
    ...readinessCauses.otherContainerRuns({ name, other }),
    cause: 'container-keeps-running',
    container: other,
    ...(source.dateMs - parseDateMs(finishedAt) < STRAGGLER_MS && { type: 'transient' }),
  };
}

export function probeFinding(pod: Pod, status: ContainerStatus, source: WhySource): Finding {
  const { name, state, restartCount } = status;
  if (state?.terminated !== undefined) return endedContainer(pod, name, state.terminated.finishedAt ?? '', source);
  const container = containerNamed(pod, name);
  const kind = status.started === false ? 'startup' : 'readiness';
  const probe = container?.[`${kind}Probe`];
  if (container === undefined || probe === undefined) return readinessCauses.justStarted({ name });
  const failure = probeFailureOf(pod, name, kind, source);
  const dueIn = secondsUntilProbe(probe, status, source.dateMs);
  if (restartCount > 0 && (dueIn > 0 || failure === undefined))
    return (
      lastRestart(pod, source) ?? {
        ...readinessCauses.restarted({ name, kind, dueIn }),
        cause: 'starting',
        type: 'transient',
      }
    );
  const unmet = readinessCauses.probeUnmet({
    pod,
    container,
    kind,
    probe,
    report: failure && withoutSecretValues(failure, pod, source),
  });
  const type = isWarmingUp(pod, status, probe, -dueIn) ? 'warming-up' : undefined;
  if (failure !== undefined) {
    const wait = coreDnsWait(pod, container, failure, source);
    if (wait !== undefined) return { ...wait, type };
    const symptom = { kind: 'probe', container: name, lines: [failure] } as const;
    return { ...unmet, type, cause: 'probe-fails', field: probeFieldIn(failure), symptom };
  }
  // The first probe comes with the first period after the delay.
  const isUnprobed = -dueIn < (probe.periodSeconds ?? 10);
  return { ...unmet, type: isUnprobed ? 'transient' : type, cause: 'not-ready', field: [`${kind}Probe`] };
}

/** Negative once the initial delay is over. */
function secondsUntilProbe({ initialDelaySeconds = 0 }: Probe, { state }: ContainerStatus, dateMs: number): number {
  const startedAt = state?.running?.startedAt;
  return startedAt === undefined
    ? -Infinity
    : Math.ceil(initialDelaySeconds - (dateMs - parseDateMs(startedAt)) / 1000);
}

function isWarmingUp(
  pod: Pod,
  { started, state, restartCount }: ContainerStatus,
  probe: Probe,
  probedSeconds: number,
): boolean {
  // A startup probe is meant to fail until the program has started.
  const allowedSeconds =
    started === false ? (probe.periodSeconds ?? 10) * (probe.failureThreshold ?? 3) : WARM_UP_SECONDS;
  const unreadySince = podCondition(pod, 'Ready')?.lastTransitionTime ?? '';
  return restartCount === 0 && unreadySince <= (state?.running?.startedAt ?? '') && probedSeconds < allowedSeconds;
}

/**
 * The end of the last run, unless the container has recovered. One that a probe has ended has not recovered before it
 * is ready.
 */
function lastRestart(pod: Pod, source: WhySource): Finding | undefined {
  const restart = podRestarted.answer(pod, source, () => undefined);
  if (restart === undefined || (hasRecovered(restart) && restart.symptom?.kind !== 'probe')) return undefined;
  return { cause: podRestarted.cause, ...restart, ...(restart.type === 'recovered' && { type: undefined }) };
}
