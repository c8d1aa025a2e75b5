// Holds the restart counts with which containers start in a cluster that continues from its saved state.
import type { PodStatus } from '../../../api/core/pod/types.ts';
import { type Machine, slot } from '../../../base/sim/machine.ts';

const SLOT = 'kept-restart-counts';

export function keepRestartCounts(machine: Machine, podUid: string, status: PodStatus): void {
  const counts = slot(machine.kernel, SLOT, () => new Map<string, number>());
  for (const { name, restartCount } of [...(status.initContainerStatuses ?? []), ...(status.containerStatuses ?? [])])
    counts.set(`${podUid}/${name}`, restartCount);
}

/** Returns a count only once. */
export function takeRestartCount(machine: Machine, podUid: string, container: string): number | undefined {
  const counts = machine.kernel.get(SLOT) as Map<string, number> | undefined;
  const count = counts?.get(`${podUid}/${container}`);
  counts?.delete(`${podUid}/${container}`);
  return count;
}
