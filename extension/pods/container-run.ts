// Reads how a run of a container has ended. A container that restarts has several runs, each with its own id.
import type { KubeApi } from '../../lab-cluster/clients/kubectl/kube-api.ts';
import type { ContainerStatus, Pod } from '../kube/shapes.ts';
import { type ContainerRef, readObject } from './container-ref.ts';

/** The pod's status reports the end of a container within this virtual time. */
export const reportMs = 5_000;
/** Interval between reads of the status. */
const pollMs = 500;

export interface ContainerState {
  /** Empty if the container has never run. */
  readonly run: string;
  /** The pod has ended, so no other run follows. */
  readonly isLast: boolean;
  /** Says how a run has ended. Empty if the status does not know yet. */
  endOf(run: string): string;
}

export async function readContainer(
  api: KubeApi,
  { namespace, pod, container }: ContainerRef,
): Promise<ContainerState> {
  const { status } = await readObject<Pod>(api, { plural: 'pods', namespace, name: pod });
  const all = [...(status?.containerStatuses ?? []), ...(status?.initContainerStatuses ?? [])];
  const own = all.find(({ name }) => name === container);
  return {
    run: own?.containerID ?? '',
    isLast: status?.phase === 'Succeeded' || status?.phase === 'Failed',
    endOf: (run) => endText(own, run),
  };
}

function endText(status: ContainerStatus | undefined, run: string): string {
  const ended = [status?.state?.terminated, status?.lastState?.terminated].find(
    (each) => each !== undefined && each.containerID === run,
  );
  if (ended === undefined) return '';
  // The message of the kubelet also has the long names of the pod and its container.
  const [, delay] = /^back-off (\S+) restarting/.exec(status?.state?.waiting?.message ?? '') ?? [];
  const next = delay === undefined ? '' : ` It keeps crashing, so it will restart after ${delay}.`;
  return `The container terminated with exit code ${ended.exitCode} (${ended.reason ?? 'Error'}).${next}`;
}

export function pause(ms = pollMs): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms));
}
