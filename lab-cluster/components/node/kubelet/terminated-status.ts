// Gives the containers of a stopped pod their last state, so that none of them still waits for a start.
// Models TerminatePod of pkg/kubelet/status/status_manager.go.
import type { ContainerState, ContainerStatus, PodStatus } from '../../../api/core/pod/types.ts';

type Statuses = Pick<PodStatus, 'containerStatuses' | 'initContainerStatuses'>;

const NOT_FOUND: ContainerState = {
  terminated: {
    exitCode: 137,
    finishedAt: null,
    message: 'The container could not be located when the pod was terminated',
    reason: 'ContainerStatusUnknown',
    startedAt: null,
  },
};

/** Containers keep waiting if their turn never came, because an earlier init container did not succeed. */
export function withEndedContainers({ containerStatuses = [], initContainerStatuses: init }: Statuses): Statuses {
  const ended = (status: ContainerStatus): ContainerStatus =>
    status.state?.waiting === undefined ? status : { ...status, state: NOT_FOUND };
  if (init === undefined) return { containerStatuses: containerStatuses.map(ended) };
  const isInitialized = containerStatuses.some(hasStarted) || init.at(-1)?.state?.terminated?.exitCode === 0;
  const lastStarted = Math.max(0, init.findLastIndex(hasStarted));
  return {
    containerStatuses: isInitialized ? containerStatuses.map(ended) : containerStatuses,
    initContainerStatuses: init.map((status, index) => (index <= lastStarted ? ended(status) : status)),
  };
}

function hasStarted({ state, lastState }: ContainerStatus): boolean {
  return state?.waiting === undefined || lastState?.terminated !== undefined;
}
