// Whether a pod is ready, available or finished. Models pkg/api/v1/pod/util.go.
import type { Now } from '../../../base/sim/sim.ts';
import type { Condition } from '../../shared/object/object.ts';
import type { ContainerStatus, Pod } from './types.ts';

export function podCondition(pod: Pod, type: string): Condition | undefined {
  return pod.status?.conditions?.find((condition) => condition.type === type);
}

export function isPodReady(pod: Pod): boolean {
  return podCondition(pod, 'Ready')?.status === 'True';
}

/** Whether the pod has been ready for at least `minReadySeconds`. */
export function isPodAvailable(pod: Pod, minReadySeconds: number, { nowUs, calendar }: Now): boolean {
  const ready = podCondition(pod, 'Ready');
  if (ready?.status !== 'True') return false;
  if (minReadySeconds === 0) return true;
  return (
    ready.lastTransitionTime !== undefined &&
    calendar.instantOf(ready.lastTransitionTime) + minReadySeconds * 1_000_000 <= nowUs
  );
}

/** Whether the pod is Succeeded or Failed, so that its containers never run again. */
export function isPodTerminal(pod: Pod): boolean {
  return pod.status?.phase === 'Succeeded' || pod.status?.phase === 'Failed';
}

/** Whether the pod counts as a replica: it has not finished and is not being deleted. */
export function isPodActive(pod: Pod): boolean {
  return !isPodTerminal(pod) && pod.metadata.deletionTimestamp === undefined;
}

/** Of its main containers and sidecars. */
export function lastingStatuses({ spec, status }: Pod): readonly ContainerStatus[] {
  const main = status?.containerStatuses ?? [];
  const sidecars = status?.initContainerStatuses?.filter(({ name }) =>
    spec.initContainers?.some((each) => each.name === name && each.restartPolicy === 'Always'),
  );
  return sidecars?.length ? [...main, ...sidecars] : main;
}
