// The ids of a machine that a kubelet reads from /etc/machine-id, the firmware and the kernel.
// Simplified: the ids are computed from the machine's name, so that every replay has the same ids.
import { bootsOf, type Machine, slot } from '../../../base/sim/machine.ts';
import { hexOf } from '../../../base/text/byte-text.ts';
import { sha256 } from '../../../base/text/digest.ts';

export interface MachineIdentity {
  readonly machineId: string;
  readonly systemUuid: string;
  readonly bootId: string;
}

export function machineIdentity(machine: Machine): MachineIdentity {
  return slot(machine.kernel, 'identity', () => computeIdentity(machine));
}

function computeIdentity(machine: Machine): MachineIdentity {
  const { name } = machine;
  const boots = bootsOf(machine);
  const boot = boots === 1 ? name : `${name} ${boots}`;
  return {
    machineId: idOf(`machine-id ${name}`),
    systemUuid: uuidOf(`system-uuid ${name}`),
    bootId: uuidOf(`boot-id ${boot}`),
  };
}

/** 32 hexadecimal digits. */
function idOf(text: string): string {
  return hexOf(sha256(text).slice(0, 16));
}

/** In the form of a version-4 UUID. */
function uuidOf(text: string): string {
  const hex = idOf(text);
  return `${hex.slice(0, 8)}-${hex.slice(8, 12)}-4${hex.slice(13, 16)}-a${hex.slice(17, 20)}-${hex.slice(20, 32)}`;
}
