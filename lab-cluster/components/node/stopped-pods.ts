// The last pods that kubelets have stopped before their programs ended, as they were until then. Only observers read
// them. They outlast etcd's compaction, so the judge can still tell whether an earlier revision worked, or what a Job's
// deleted pod did.
import { slot } from '../../base/sim/machine.ts';
import type { Micros, Sim } from '../../base/sim/sim.ts';
import type { Pod } from '../../api/core/pod/types.ts';

interface StoppedPod {
  readonly pod: Pod;
  readonly atUs: Micros;
}

const MAX_PODS = 200;

/** By UID, oldest first. */
export function stoppedPods({ surroundings }: Pick<Sim, 'surroundings'>): Map<string, StoppedPod> {
  return slot(surroundings, 'stopped pods', () => new Map<string, StoppedPod>());
}

export function recordStop(sim: Sim, pod: Pod): void {
  const pods = stoppedPods(sim);
  if (!pods.has(pod.metadata.uid)) pods.set(pod.metadata.uid, { pod, atUs: sim.clock.nowUs });
  if (pods.size > MAX_PODS) pods.delete(pods.keys().next().value ?? '');
}
