// Looks for failures in the other containers of a pod, after one container has given only an open question.
import type { ContainerStatus, Pod } from '../../../../api/core/pod/types.ts';
import type { Ask, Finding, WhySource } from '../../question.ts';
import { containerFailing } from './container-failing.ts';
import { podRestarted, probeKill } from './pod-restarted.ts';

/** What the usual questions observe in the pod without this container, the gravest first. */
export function* observeOtherContainers(pod: Pod, container: string, source: WhySource, ask: Ask): Iterable<Finding> {
  const others = (statuses: readonly ContainerStatus[] = []): readonly ContainerStatus[] =>
    statuses.filter(({ name }) => name !== container);
  const { containerStatuses, initContainerStatuses } = pod.status;
  const statuses = {
    containerStatuses: others(containerStatuses),
    initContainerStatuses: others(initContainerStatuses),
  };
  const rest: Pod = { ...pod, status: { ...pod.status, ...statuses } };
  const failing = containerFailing.answer(rest, source, ask);
  if (failing !== undefined) yield { cause: containerFailing.cause, ...failing };
  const killed = probeKill(rest, source);
  if (killed !== undefined) yield killed;
  const restarted = podRestarted.answer(rest, source, ask);
  if (restarted !== undefined) yield { cause: podRestarted.cause, ...restarted };
}
