// Measures what a node and its pods use. Like cAdvisor, it reads the machine itself, so it needs no container runtime.
import { milliValue } from '../../../../api/shared/quantities/quantity.ts';
import type { Machine } from '../../../../base/sim/machine.ts';
import { parkedBytes } from '../../../client/parked-pods.ts';
import { DISK_BYTES, usedDiskBytes } from '../../disk-use.ts';
import { EmptyDir, podVolumes } from '../../pod-volumes.ts';
import { containerStats, totalUse } from '../../runtime/container-stats.ts';
import { systemsOf } from '../../runtime/container-systems.ts';
import type { PodWorker } from '../kubelet-state.ts';
import type { Observations } from './signals.ts';
import type { PodUse } from './victims.ts';

/** `kernel.pid_max` of a small machine. */
const MAX_PIDS = 32_768;
/** Memory and disks are used in whole pages and blocks. */
const BLOCK_BYTES = 4096;

/** Simplified: the node's own programs use no memory. */
export function observe(machine: Machine, memory: string): Observations {
  const { memoryBytes, pids } = totalUse(machine);
  const capacity = milliValue(memory) / 1000;
  return {
    memory: { capacity, available: wholeBlocks(capacity - memoryBytes - parkedBytes(machine)) },
    'ephemeral-storage': { capacity: DISK_BYTES, available: wholeBlocks(DISK_BYTES - usedDiskBytes(machine)) },
    pids: { capacity: MAX_PIDS, available: MAX_PIDS - pids },
  };
}

function wholeBlocks(bytes: number): number {
  return Math.max(0, Math.floor(bytes / BLOCK_BYTES) * BLOCK_BYTES);
}

/** A server that no client needs has one process, which is not simulated. */
function processesOf(machine: Machine, containerId: string): number {
  return systemsOf(machine).get(containerId)?.processes.length ?? 1;
}

export function useOfPods(machine: Machine, workers: readonly PodWorker[]): readonly PodUse[] {
  const stats = containerStats(machine);
  return workers.map(({ uid, pod }) => ({
    pod,
    containers: stats
      .filter(({ podUid }) => podUid === uid)
      .map(({ name, containerId, memoryBytes }) => ({
        name,
        amounts: {
          memory: memoryBytes,
          'ephemeral-storage': systemsOf(machine).get(containerId)?.root.volume.ownBytes ?? 0,
          pids: processesOf(machine, containerId),
        },
      })),
    volumeBytes: (pod.spec.volumes ?? []).reduce((sum, { name }) => sum + volumeBytes(machine, uid, name), 0),
  }));
}

export function volumeBytes(machine: Machine, podUid: string, volume: string): number {
  const found = podVolumes(machine).get(`${podUid}/${volume}`);
  return found instanceof EmptyDir ? found.diskBytes : 0;
}
