// Finds the active faults at a place of the picture.
import type { FaultMark } from '../../lab-cluster/index.ts';
import type { Picture } from './picture.ts';

/**
 * The faults at a machine or at a process. A fault of a machine is also one of the processes of the control plane on
 * it.
 */
export function faultsAt({ faults = [], components }: Picture, place: string): readonly FaultMark[] {
  const host = components.find(({ name }) => name === place)?.host ?? place;
  return faults.filter(({ machines, processes }) => machines.includes(host) || processes.includes(place));
}
