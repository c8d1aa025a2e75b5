// Tells the user which settings of a running component have no effect: in its log, and through the machine in the
// answers of `why`.
import { type Machine, slot } from '../../../base/sim/machine.ts';
import type { Sim } from '../../../base/sim/sim.ts';

const SLOT = 'settings that are not simulated';

/** Call this at every start, also with no names. `sim`: the component's process. */
export function reportNotSimulated(sim: Sim, names: readonly string[], print: (line: string) => void): void {
  if (names.length === 0) return void notesOf(sim.machine)?.delete(sim.name);
  slot(sim.machine.kernel, SLOT, () => new Map<string, readonly string[]>()).set(sim.name, names);
  print(`kubelab: known but not simulated, so without effect here: ${names.join(', ')}`);
}

/** Process → the settings that it ignored at its last start. */
export function notSimulatedOn(machine: Machine): ReadonlyMap<string, readonly string[]> {
  return notesOf(machine) ?? new Map();
}

function notesOf({ kernel }: Machine): Map<string, readonly string[]> | undefined {
  return kernel.get(SLOT) as Map<string, readonly string[]> | undefined;
}
