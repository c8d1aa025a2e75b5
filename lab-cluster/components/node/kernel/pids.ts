// The numbers of the processes that start on a machine after its boot.
import { type Machine, slot } from '../../../base/sim/machine.ts';
import type { Sim } from '../../../base/sim/sim.ts';

/** The daemons of the boot have lower numbers. */
const FIRST_PID = 1100;
/** Simplified: containers count from here. Other processes join them when they have used the numbers below. */
const FIRST_CONTAINER_PID = 2200;

interface Pids {
  low: number;
  high: number;
  readonly byId: Map<string, number>;
}

export function nextPid({ machine }: Pick<Sim, 'machine'>): number {
  const pids = pidsOf(machine);
  return pids.low < FIRST_CONTAINER_PID ? ++pids.low : ++pids.high;
}

/** The number of a process of a pod. The first call chooses it, so observers must call `reservedPid` instead. */
export function pidOf(machine: Machine, id: string): number {
  const pids = pidsOf(machine);
  return slot(pids.byId, id, () => ++pids.high);
}

export function reservedPid(machine: Machine, id: string): number | undefined {
  return pidsOf(machine).byId.get(id);
}

export function releasePid(machine: Machine, id: string): void {
  pidsOf(machine).byId.delete(id);
}

function pidsOf({ kernel }: Machine): Pids {
  return slot<Pids>(kernel, 'pids', () => ({ low: FIRST_PID, high: FIRST_CONTAINER_PID, byId: new Map() }));
}
