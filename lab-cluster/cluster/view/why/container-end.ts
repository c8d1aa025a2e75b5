// Says how a container ended: its exit code, what stopped it, and its last words.
import type { Container } from '../../../api/core/pod/spec/container.ts';
import { hasRuleForAll, matchingRule, RESTARTING_ALL, restartPolicyOf } from '../../../api/core/pod/spec/restart-rules.ts';
import { allContainers } from '../../../api/core/pod/spec/used-features.ts';
import type { ContainerStateTerminated, ContainerStatus, Pod } from '../../../api/core/pod/types.ts';
import { inCluster, safe } from '../../../base/text/repair-harm.ts';
import { tellingLine } from './causes/read-errors.ts';
import { probeFieldIn, reports, runtimeCause } from './kubernetes-messages.ts';
import { isAboutContainer, newestEvent } from './object-events.ts';
import type { Finding, WhySource } from './question.ts';
import { inNamespace, lowerFirst, quoted, rootMessage } from './words.ts';
import { isNoteOnOption } from '../../../base/text/commands/ignored-note.ts';
import { withoutSecretValues } from './hidden-secrets.ts';

/** Exit codes with one usual meaning, by the conventions of shells and of the kernel (128 + signal). */
const MEANINGS: Readonly<Record<number, string>> = {
  126: 'the command cannot be executed',
  127: 'the command was not found',
  137: 'it was stopped with SIGKILL',
  139: 'it accessed memory that it does not own (SIGSEGV)',
  143: 'it was stopped with SIGTERM',
};

type End = Omit<Finding, 'state'>;

export function containerEnd(pod: Pod, { name, restartCount }: ContainerStatus, end: ContainerStateTerminated, source: WhySource): End {
  const container = [...pod.spec.containers, ...(pod.spec.initContainers ?? [])].find((each) => each.name === name);
  const previous = restartCount > 0 ? ' --previous' : '';
  const logs = `kubectl logs ${pod.metadata.name} -c ${name}${previous}${inNamespace(pod.metadata)}`;
  if (end.reason === RESTARTING_ALL) return restartOfAll(pod);
  if (end.reason === 'OOMKilled') return outOfMemory(name, container, pod);
  if (wasStoppedByProbe(pod, name, end, source)) return failedProbeEnd(pod, name, source);
  if (end.reason === 'StartError') {
    const error = startErrorOf(end.message ?? '');
    const next = safe('Correct the container in spec.containers, then create the pod again');
    return {
      cause: runtimeCause(end.message ?? ''),
      because: `container ${name}: ${error}`,
      next,
      symptom: { kind: 'crash', container: name, lines: [error] },
    };
  }
  const lines = lastLines(pod, name, end, source);
  const words = withoutSecretValues(end.exitCode === 0 ? (lines.at(-1) ?? '') : tellingLine(lines), pod, source);
  const symptom = { kind: 'crash', container: name, lines } as const;
  const meaning = MEANINGS[end.exitCode];
  const said = words === '' ? '' : `; its last output was ${quoted(words)}`;
  const isByRule = matchingRule(container, end.exitCode) !== undefined;
  if (end.exitCode === 0 && !isByRule) {
    const whose = container?.restartPolicy === undefined ? "the pod's" : 'its';
    return {
      cause: 'container-completes',
      because: `container ${name} exited normally, but ${whose} restartPolicy is ${restartPolicyOf(pod.spec, container)}${said}`,
      headline: `container ${name} exited normally, but ${whose} restartPolicy is ${restartPolicyOf(pod.spec, container)}`,
      steps: ['A container of such a pod must keep running, as a server does'],
      next: safe('Start a long-running program, or use a Job for one-off work'),
      symptom: { ...symptom, lines: lines.slice(-1) },
      hasCause: true,
    };
  }
  return {
    cause: 'container-crashes',
    because: `container ${name} ended with exit code ${end.exitCode}${meaning === undefined ? '' : `, which means that ${meaning}`}${said}`,
    headline: `container ${name} ended with exit code ${end.exitCode}${meaning === undefined ? '' : `, which means that ${meaning}`}`,
    ...(isByRule && { steps: ['This exit code matches one of its restartPolicyRules, so the kubelet starts it again'] }),
    next: inCluster('Read its logs', logs),
    symptom,
  };
}

function restartOfAll({ metadata, spec }: Pod): End {
  const names = allContainers(spec)
    .filter(hasRuleForAll)
    .map(({ name }) => name);
  return {
    cause: 'container-crashes',
    because: `container ${names.join(' or ')} ended with an exit code that matches its rule RestartAllContainers`,
    steps: [
      'The kubelet removes all containers and starts them again, beginning with the init containers. The pod keeps its address and volumes',
    ],
    next: inCluster('Follow its logs until it ends', `kubectl logs -f ${metadata.name} -c ${names[0]}${inNamespace(metadata)}`),
    hasCause: true,
  };
}

function lastLines(pod: Pod, name: string, { message }: ContainerStateTerminated, source: WhySource): readonly string[] {
  const lines = message?.trim() ? message.trim().split('\n') : source.lastWords(pod, name);
  // A message from the log can end with our note on an option, which would hide the program's own error.
  return lines.filter((line) => !isNoteOnOption(line));
}

/** The line that most probably says why a container crashed, or empty. */
export function crashLine(pod: Pod, name: string, end: ContainerStateTerminated, source: WhySource): string {
  return withoutSecretValues(tellingLine(lastLines(pod, name, end, source)), pod, source);
}

/** How a container ends that the kubelet stops: normally, or with the number of the signal. */
const STOPPED_CODES: ReadonlySet<number> = new Set([0, 137, 143]);

/**
 * The kubelet's event has no reason of its own for this, only its message. Its time does not matter, because the kubelet reports
 * repeated events less and less often.
 */
function wasStoppedByProbe(pod: Pod, name: string, { exitCode }: ContainerStateTerminated, source: WhySource): boolean {
  const event = newestEvent(source, pod, ['Killing'], isAboutContainer(name));
  return STOPPED_CODES.has(exitCode) && reports(event?.message ?? '', 'killed-by-probe');
}

function outOfMemory(name: string, container: Container | undefined, { spec }: Pod): End {
  const own = container?.resources?.limits?.['memory'];
  const limit = own ?? spec.resources?.limits?.['memory'];
  return {
    cause: 'out-of-memory',
    ...(own !== undefined && { field: ['resources', 'limits', 'memory'] }),
    because: `container ${name} was OOMKilled${limit === undefined ? '' : `: it needed more memory than its limit of ${limit}`}`,
    next: safe(`Raise resources.limits.memory of the ${limit === own ? 'container' : 'pod'}, or make the program use less`),
    symptom: { kind: 'memory', container: name },
  };
}

function failedProbeEnd(pod: Pod, name: string, source: WhySource): End {
  const failure = newestEvent(
    source,
    pod,
    ['Unhealthy'],
    (event) => isAboutContainer(name)(event) && !probeFieldIn(event.message ?? '').includes('readinessProbe'),
  );
  const report = failure?.message && withoutSecretValues(failure.message.trim(), pod, source);
  return {
    cause: 'probe-fails',
    field: failure?.message === undefined ? ['livenessProbe'] : probeFieldIn(failure.message),
    because: `the kubelet restarts container ${name}, because its ${lowerFirst(report ?? 'liveness probe failed')}`,
    steps: ['After failureThreshold failures in a row, the kubelet stops the container and starts it again'],
    next: inCluster(
      'Check the path, port and delays of the probe',
      `kubectl describe pod ${pod.metadata.name}${inNamespace(pod.metadata)}`,
    ),
    symptom: { kind: 'probe', container: name, lines: [failure?.message?.trim() ?? ''] },
  };
}

/** Without the words of the runtimes in between. */
export function startErrorOf(message: string): string {
  return rootMessage(message.replace(/^.*(?:error during container init|unable to start container process): /s, ''));
}
