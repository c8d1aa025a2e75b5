// What takes up space on the disk of a node: images, the files of containers and volumes, and what is not Kubernetes'.
import { type Machine, slot } from '../../base/sim/machine.ts';
import { EmptyDir, hostFileBytes, podVolumes } from './pod-volumes.ts';
import { systemsOf } from './runtime/container-systems.ts';
import { imageStore } from './runtime/container-table.ts';

export const DISK_BYTES = 100 * 1024 ** 3;

interface OtherFiles {
  bytes: number;
}

/** Space used by files that are not simulated, such as the logs of another program. */
function otherFiles(machine: Machine): OtherFiles {
  return slot(machine.disk, 'otherFiles', () => ({ bytes: 0 }));
}

export function usedDiskBytes(machine: Machine): number {
  let bytes = nodeDiskBytes(machine);
  for (const system of systemsOf(machine).values()) bytes += system.root.volume.ownBytes;
  for (const volume of podVolumes(machine).values()) if (volume instanceof EmptyDir) bytes += volume.diskBytes;
  return bytes;
}

/** The part that belongs to no pod. */
export function nodeDiskBytes(machine: Machine): number {
  let bytes = otherFiles(machine).bytes + hostFileBytes(machine);
  for (const { sizeBytes } of imageStore(machine).values()) bytes += sizeBytes;
  return bytes;
}

export function isDiskFilled(machine: Machine): boolean {
  return otherFiles(machine).bytes > 0;
}

/** Fills the disk until `freeShare` of it is left, or removes these files again. Returns false if nothing changes. */
export function setFilled(machine: Machine, freeShare: number | undefined): boolean {
  const other = otherFiles(machine);
  if (isDiskFilled(machine) === (freeShare !== undefined)) return false;
  other.bytes =
    freeShare === undefined ? 0 : Math.max(1, Math.round(DISK_BYTES * (1 - freeShare)) - usedDiskBytes(machine));
  return true;
}
