// The action RestartAllContainers: the kubelet removes all containers of a pod and starts them again, beginning with
// the init containers. The sandbox and the volumes stay. Pure functions. Models ShouldAllContainersRestart of
// pkg/kubelet/container/helpers.go.
import { canRestartAll, matchingRule, RESTARTING_ALL } from '../../../api/core/pod/spec/restart-rules.ts';
import { allContainers } from '../../../api/core/pod/spec/used-features.ts';
import type { ContainerStatus, Pod, PodStatus } from '../../../api/core/pod/types.ts';
import type { CriContainer } from '../runtime/cri.ts';
import type { RuntimePod } from './pod-cache.ts';

const REMOVED = { reason: RESTARTING_ALL, message: 'The container is removed because RestartAllContainers in place' };
const LAST_STATE = { terminated: { ...REMOVED, exitCode: 137, startedAt: null, finishedAt: null } };

/**
 * Empty unless the pod is restarting. The container that caused it comes last, so that a new kubelet can finish the
 * work.
 */
export function containersToRemove({ spec }: Pod, runtime: RuntimePod, previous: PodStatus): readonly CriContainer[] {
  if (!canRestartAll(spec)) return [];
  const isCause = ({ name, state, exitCode }: CriContainer): boolean => {
    const container = allContainers(spec).find((each) => each.name === name);
    return state === 'exited' && matchingRule(container, exitCode)?.action === 'RestartAllContainers';
  };
  const all = runtime.containers.filter(
    ({ name }) => spec.ephemeralContainers?.some((each) => each.name === name) !== true,
  );
  return isRestarting(previous) || all.some(isCause)
    ? all.toSorted((a, b) => Number(isCause(a)) - Number(isCause(b)))
    : [];
}

function isRestarting({ conditions = [] }: PodStatus): boolean {
  return conditions.some(({ type, status }) => type === 'AllContainersRestarting' && status === 'True');
}

/** The runtime knows nothing of removed containers, so their restarts are counted in the pod's status. */
export function withRemovedInstance(status: ContainerStatus, previous: PodStatus): ContainerStatus {
  const old = [...(previous.initContainerStatuses ?? []), ...(previous.containerStatuses ?? [])].find(
    ({ name }) => name === status.name,
  );
  if (old?.containerID !== undefined && status.containerID === undefined && isRestarting(previous))
    return { ...status, state: { waiting: REMOVED }, lastState: LAST_STATE, restartCount: old.restartCount + 1 };
  if (old?.lastState?.terminated?.reason !== RESTARTING_ALL || status.lastState?.terminated !== undefined)
    return status;
  return { ...status, lastState: LAST_STATE, restartCount: Math.max(status.restartCount, old.restartCount) };
}
