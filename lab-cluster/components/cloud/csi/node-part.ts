// What the provider's machines bring for its storage driver: the driver's part on each node, and the labels that say
// where a node is.
import type { Machine } from '../../../base/sim/machine.ts';
import { attachedDisks, type CloudDisk } from '../disks.ts';
import { REGION_NAME, zoneOfMachine } from '../zones.ts';
import { DRIVER, MAX_DISKS, REGION, ZONE } from './disk-driver.ts';

export const nodeDriver = {
  name: DRIVER,
  maxVolumes: MAX_DISKS,
  topologyKeys: [ZONE],
  find: (machine: Machine, volumeHandle: string): CloudDisk | undefined => attachedDisks(machine).get(volumeHandle),
};

export function placeLabels({ name }: Machine): Readonly<Record<string, string>> {
  return { [REGION]: REGION_NAME, [ZONE]: zoneOfMachine(name) };
}
