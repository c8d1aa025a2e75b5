// Lists what the user has stopped or broken in a cluster, as the inputs that do the same to a restored one.
import { isDiskFilled } from '../node/disk-use.ts';
import type { Cluster, Input } from './cluster-types.ts';
import type { MachineChange } from './faults.ts';

export type LastingFault = Extract<Input, { readonly type: 'kill' | 'machine' }>;

export function lastingFaults({ parts: { kernel, machines } }: Cluster): readonly LastingFault[] {
  const faults: LastingFault[] = [];
  for (const { name, machine, up, isSupervised } of kernel.processes())
    if (!up && !isSupervised && kernel.isOn(machine)) faults.push({ type: 'kill', process: name });
  for (const machine of kernel.machines) {
    const add = (change: MachineChange): void => void faults.push({ type: 'machine', machine: machine.name, change });
    if (machines.nodes.includes(machine) && isDiskFilled(machine)) add('fillDisk');
    if (!kernel.isPlugged(machine)) add('unplug');
    if (!kernel.isOn(machine)) add('switchOff');
  }
  return faults;
}
