// Computes the status of one container from its state in the runtime, the kubelet's last start attempt and the probe
// results.
// Models pkg/kubelet/kubelet_pods.go convertToAPIContainerStatuses.
import type { Container } from '../../../api/core/pod/spec/container.ts';
import type { RestartPolicy } from '../../../api/core/pod/spec/pod-spec.ts';
import { restartsAfter } from '../../../api/core/pod/spec/restart-rules.ts';
import type { ContainerState, ContainerStatus } from '../../../api/core/pod/types.ts';
import type { Calendar } from '../../../base/sim/calendar.ts';
import type { CriContainer } from '../runtime/cri.ts';
import { newestContainer, previousContainer, type RuntimePod } from './pod-cache.ts';

/** Why the last attempt to start a container failed. */
export interface WaitingReason {
  readonly reason: string;
  readonly message: string;
}

export interface ContainerVerdicts {
  /** Startup probe passed, or there is none. */
  isStarted(container: CriContainer): boolean;
  /** Readiness probe passes, or there is none. */
  isReady(container: CriContainer): boolean;
}

export interface StatusInputs {
  readonly runtime: RuntimePod;
  /** By container name. A container that runs has no entry. */
  readonly waiting: ReadonlyMap<string, WaitingReason>;
  readonly verdicts: ContainerVerdicts;
  readonly calendar: Calendar;
  /** `containerd`, for the ids of containers. */
  readonly runtimeName: string;
  /** The waiting reason of a container without errors: ContainerCreating or PodInitializing. */
  readonly waitingFor: string;
  /** Absent: Always. */
  readonly restartPolicy?: RestartPolicy;
}

export function containerStatus(container: Container, inputs: StatusInputs, init: boolean): ContainerStatus {
  const { runtime } = inputs;
  const newest = newestContainer(runtime, container.name);
  const image = container.image ?? '';
  const mounts = volumeMounts(container);
  if (newest === undefined) {
    const why = inputs.waiting.get(container.name);
    const waiting = why === undefined ? { reason: inputs.waitingFor } : withMessage(why);
    return {
      image,
      imageID: '',
      lastState: {},
      name: container.name,
      ready: false,
      restartCount: 0,
      started: false,
      state: { waiting },
      ...mounts,
    };
  }
  const running = newest.state === 'running';
  const started = running && inputs.verdicts.isStarted(newest);
  const sidecar = init && container.restartPolicy === 'Always';
  const ready =
    init && !sidecar ? newest.state === 'exited' && newest.exitCode === 0 : started && inputs.verdicts.isReady(newest);
  const isOver = newest.state === 'exited' && !restartsAfter(inputs, container, newest.exitCode);
  const why = running || isOver ? undefined : inputs.waiting.get(container.name);
  const previous = previousContainer(runtime, container.name, newest.attempt);
  const requests = container.resources?.requests;
  return {
    ...(requests === undefined ? {} : { allocatedResources: requests }),
    containerID: containerId(newest, inputs.runtimeName),
    image: newest.image,
    imageID: newest.imageRef,
    lastState:
      why !== undefined && newest.state === 'exited'
        ? stateOf(newest, inputs)
        : previous === undefined
          ? {}
          : stateOf(previous, inputs),
    name: container.name,
    ready,
    resources: container.resources ?? {},
    restartCount: newest.attempt,
    started,
    state: why === undefined ? stateOf(newest, inputs) : { waiting: withMessage(why) },
    ...mounts,
  };
}

function stateOf(container: CriContainer, { calendar, runtimeName, waitingFor }: StatusInputs): ContainerState {
  switch (container.state) {
    case 'created':
      return { waiting: { reason: waitingFor } };
    case 'running':
      return { running: { startedAt: calendar.timestamp(container.startedAtUs) } };
    case 'exited':
      return {
        terminated: {
          containerID: containerId(container, runtimeName),
          exitCode: container.exitCode,
          finishedAt: calendar.timestamp(container.finishedAtUs),
          ...(container.message === '' ? {} : { message: container.message }),
          reason: container.reason,
          // As upstream: a container that never ran has the zero time.
          startedAt: container.startedAtUs === 0 ? '1970-01-01T00:00:00Z' : calendar.timestamp(container.startedAtUs),
        },
      };
  }
}

function containerId(container: CriContainer, runtimeName: string): string {
  return `${runtimeName}://${container.id}`;
}

function withMessage({ reason, message }: WaitingReason): { reason: string; message?: string } {
  return message === '' ? { reason } : { message, reason };
}

function volumeMounts(container: Container): { volumeMounts?: readonly unknown[] } {
  const mounts = container.volumeMounts;
  if (mounts === undefined || mounts.length === 0) return {};
  return {
    volumeMounts: mounts.map(({ mountPath, name, readOnly }) =>
      readOnly === true ? { mountPath, name, readOnly, recursiveReadOnly: 'Disabled' } : { mountPath, name },
    ),
  };
}
