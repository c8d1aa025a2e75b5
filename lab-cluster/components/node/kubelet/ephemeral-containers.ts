// Ephemeral containers, which `kubectl debug` adds to a running pod: they start once, never restart, and have no
// probes.
// Models EphemeralContainersToStart of pkg/kubelet/kuberuntime/kuberuntime_manager.go, and getTargetID of
// kuberuntime_container.go.
import type { Container, EphemeralContainer } from '../../../api/core/pod/spec/container.ts';
import type { ContainerStatus, Pod } from '../../../api/core/pod/types.ts';
import { containerStatus, type StatusInputs } from './container-status.ts';
import { newestContainer, type RuntimePod } from './pod-cache.ts';

/** Those that have never been created. They need a sandbox, but do not wait for init containers. */
export function newEphemeralContainers({ spec }: Pod, runtime: RuntimePod): readonly Container[] {
  return (spec.ephemeralContainers ?? []).filter(({ name }) => newestContainer(runtime, name) === undefined);
}

/** They never count as ready. Undefined if the pod has none. */
export function ephemeralStatuses({ spec }: Pod, inputs: StatusInputs): readonly ContainerStatus[] | undefined {
  return spec.ephemeralContainers?.map((container) => {
    const { started: _, ...status } = containerStatus(container, { ...inputs, restartPolicy: 'Never' }, false);
    return { ...status, ready: false };
  });
}

export type ProcessTarget = { readonly targetId?: string } | { readonly problem: string };

/** The container whose processes an ephemeral container sees, for `kubectl debug --target`. */
export function processTarget(runtime: RuntimePod, { targetContainerName = '' }: EphemeralContainer): ProcessTarget {
  if (targetContainerName === '') return {};
  const target = newestContainer(runtime, targetContainerName);
  return target?.state === 'running'
    ? { targetId: target.id }
    : { problem: `unable to find target container ${targetContainerName}` };
}
