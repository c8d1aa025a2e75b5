// Says how a container ended: its exit code, what stopped it, and its last words.
import type { KubeEvent } from '../../../../api/core/event/types.ts';
import type { Container } from '../../../../api/core/pod/spec/container.ts';
import {
  hasRuleForAll,
  matchingRule,
  RESTARTING_ALL,
  restartPolicyOf,
} from '../../../../api/core/pod/spec/restart-rules.ts';
import { allContainers } from '../../../../api/core/pod/spec/used-features.ts';
import type { ContainerStateTerminated, ContainerStatus, Pod } from '../../../../api/core/pod/types.ts';
import { parseDateMs } from '../../../../base/sim/parse-date.ts';
import { isNoteOnOption } from '../../../../base/text/commands/ignored-note.ts';
import { upperFirst } from '../../../../base/text/phrases.ts';
import type { ProbeKind } from '../../../../components/node/pod-records.ts';
import { errorLine } from '../../causes/read-errors.ts';
import { withoutSecretValues } from '../../hidden-secrets.ts';
import { probeFieldIn, reports, runtimeCause } from '../../kubernetes-messages.ts';
import { eventDateMs, isAboutContainer, newestEvent } from '../../object-events.ts';
import { containerNamed } from '../../owned-pods.ts';
import type { ExplainedCause, WhySource } from '../../question.ts';
import { endCauses } from '../../wording/container-end.ts';
import { rootMessage } from '../../words.ts';

export function containerEnd(
  pod: Pod,
  status: ContainerStatus,
  end: ContainerStateTerminated,
  source: WhySource,
): ExplainedCause {
  const { name } = status;
  const container = containerNamed(pod, name);
  if (end.reason === RESTARTING_ALL) return restartOfAll(pod);
  if (end.reason === 'Unknown') return { ...endCauses.endedWithMachine({ name }), cause: 'container-crashes' };
  if (end.reason === 'OOMKilled') return outOfMemory(name, container, pod);
  if (wasStoppedForChange(pod, name, end, source))
    return { ...endCauses.replaced({ name }), cause: 'starting', type: 'transient' };
  if (wasStoppedByProbe(pod, name, end, source)) return failedProbeEnd(pod, name, source);
  if (wasStoppedByHook(pod, name, end, source))
    return {
      ...endCauses.killedByHook({ name, report: undefined }),
      cause: 'hook-fails',
      container: name,
      field: ['lifecycle', 'postStart'],
    };
  if (end.reason === 'StartError') return startError(pod, name, end.message ?? '', source);
  const lines = lastLines(pod, name, end, source);
  const output = withoutSecretValues(end.exitCode === 0 ? (lines.at(-1) ?? '') : errorLine(lines), pod, source);
  const symptom = { kind: 'crash', container: name, lines } as const;
  const isByRule = matchingRule(container, end.exitCode) !== undefined;
  if (end.exitCode !== 0 || isByRule)
    return {
      ...endCauses.crashed({ pod, status, exitCode: end.exitCode, output, isByRule }),
      cause: 'container-crashes',
      symptom,
    };
  const policy = restartPolicyOf(pod.spec, container);
  return {
    ...endCauses.completed({ name, output, policy, isOwnPolicy: container?.restartPolicy !== undefined }),
    cause: 'container-completes',
    symptom: { ...symptom, lines: lines.slice(-1) },
  };
}

/** The runtime could not start the container, so its message takes the place of the program's output. */
export function startError(pod: Pod, name: string, message: string, source: WhySource): ExplainedCause {
  const error = startErrorOf(message);
  return {
    ...endCauses.startError({ name, error: withoutSecretValues(error.trim(), pod, source) }),
    cause: runtimeCause(message),
    symptom: { kind: 'crash', container: name, lines: [error] },
  };
}

function restartOfAll({ metadata, spec }: Pod): ExplainedCause {
  const names = allContainers(spec)
    .filter(hasRuleForAll)
    .map(({ name }) => name);
  return { ...endCauses.allRestarted({ names, metadata }), cause: 'container-crashes' };
}

function lastLines(
  pod: Pod,
  name: string,
  { message }: ContainerStateTerminated,
  source: WhySource,
): readonly string[] {
  const lines = message?.trim() ? message.trim().split('\n') : source.lastWords(pod, name);
  // A message from the log can end with our note on an option, which would hide the program's own error.
  return lines.filter((line) => !isNoteOnOption(line));
}

/** The line that most probably says why a container crashed, or empty. */
export function crashLine(pod: Pod, name: string, end: ContainerStateTerminated, source: WhySource): string {
  return withoutSecretValues(errorLine(lastLines(pod, name, end, source)), pod, source);
}

/** How a container ends that the kubelet stops: normally, or with the number of the signal. */
const STOPPED_CODES: ReadonlySet<number> = new Set([0, 137, 143]);

/**
 * The kubelet's event has no reason of its own for this, only its message. Its time does not matter, because the
 * kubelet reports repeated events less and less often.
 */
function wasStoppedByProbe(pod: Pod, name: string, { exitCode }: ContainerStateTerminated, source: WhySource): boolean {
  const event = newestEvent(
    source,
    pod,
    ['Killing'],
    (each) => isAboutContainer(name)(each) && !reports(each.message, 'killed-with-pod'),
  );
  return STOPPED_CODES.has(exitCode) && reports(event?.message ?? '', 'killed-by-probe');
}

function wasStoppedForChange(
  pod: Pod,
  name: string,
  { exitCode, startedAt }: ContainerStateTerminated,
  source: WhySource,
): boolean {
  const event = newestEvent(source, pod, ['Killing'], isAboutContainer(name));
  return (
    STOPPED_CODES.has(exitCode) &&
    reports(event?.message, 'killed-for-change') &&
    eventDateMs(event) > parseDateMs(startedAt ?? '')
  );
}

/** Simplified: a hook that has failed once is taken for the cause of later stops, too. */
function wasStoppedByHook(pod: Pod, name: string, { exitCode }: ContainerStateTerminated, source: WhySource): boolean {
  return (
    STOPPED_CODES.has(exitCode) &&
    newestEvent(source, pod, ['FailedPostStartHook'], isAboutContainer(name)) !== undefined
  );
}

function outOfMemory(name: string, container: Container | undefined, { spec }: Pod): ExplainedCause {
  const own = container?.resources?.limits?.['memory'];
  const limit = own ?? spec.resources?.limits?.['memory'];
  const inMemory = (spec.volumes ?? []).flatMap((volume) =>
    volume.emptyDir?.medium === 'Memory' ? [volume.name] : [],
  );
  const folder = container?.volumeMounts?.find((mount) => inMemory.includes(mount.name))?.mountPath;
  return {
    ...endCauses.outOfMemory({ name, memory: limit, own, folder }),
    cause: 'out-of-memory',
    ...(own !== undefined && { field: ['resources', 'limits', 'memory'] }),
    symptom: { kind: 'memory', container: name },
  };
}

export function failedProbeEnd(pod: Pod, name: string, source: WhySource): ExplainedCause {
  const isByProbe = (event: KubeEvent): boolean =>
    isAboutContainer(name)(event) && reports(event.message, 'killed-by-probe');
  const killing = newestEvent(source, pod, ['Killing'], isByProbe);
  const probe = reports(killing?.message, 'killed-by-startup') ? 'startup' : 'liveness';
  const failure = probeFailureOf(pod, name, probe, source);
  const report = failure === undefined ? `${probe} probe failed` : withoutSecretValues(failure, pod, source);
  return {
    ...endCauses.killedByProbe({ name, report, metadata: pod.metadata }),
    cause: 'probe-fails',
    type: 'probe-exhausted',
    field: [`${probe}Probe`],
    symptom: { kind: 'probe', container: name, lines: [failure ?? ''] },
  };
}

/** The kubelet's message about the last failure of this probe. */
export function probeFailureOf(pod: Pod, name: string, probe: ProbeKind, source: WhySource): string | undefined {
  const isOfProbe = (event: KubeEvent): boolean =>
    isAboutContainer(name)(event) && probeFieldIn(event.message ?? '').includes(`${probe}Probe`);
  const output = source.probeFailure?.(pod, name, probe);
  const recorded = output === undefined ? undefined : `${upperFirst(probe)} probe failed: ${output}`;
  return (newestEvent(source, pod, ['Unhealthy'], isOfProbe)?.message ?? recorded)?.trim();
}

/** Without the words of the runtimes in between. */
export function startErrorOf(message: string): string {
  return rootMessage(message.replace(/^.*(?:error during container init|unable to start container process): /s, ''));
}
