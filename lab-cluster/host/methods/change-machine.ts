// Switches the machine of a node off or on, unplugs it or plugs it in, fills its disk or frees it: whichever its state
// allows.
import type { MachineChange } from '../../cluster/faults/switches.ts';
import { isDiskFilled } from '../../components/node/disk-use.ts';
import type { Kernel } from '../../base/sim/kernel.ts';
import type { Machine } from '../../base/sim/machine.ts';
import { check, text } from './checks.ts';
import { defineMethod } from './method.ts';

type Toggle = Exclude<MachineChange, 'resetKubelet'>;

export type MachinePart = 'power' | 'network' | 'disk';

const part = check<MachinePart>(
  'power, network or disk',
  (value) => value === 'power' || value === 'network' || value === 'disk',
);

export const changeMachine = defineMethod({
  name: 'changeMachine',
  params: { machine: text, part },
  run(lab, params): { readonly change: Toggle } {
    const { kernel } = lab.cluster.parts;
    const machine = kernel.machines.find(({ name }) => name === params.machine);
    const change = machine === undefined ? 'switchOff' : nextChange(kernel, machine, params.part);
    if (!lab.applyFault({ type: 'machine', machine: params.machine, change }))
      throw new Error(`no node is named ${params.machine}`);
    return { change };
  },
});

function nextChange(kernel: Kernel, machine: Machine, which: MachinePart): Toggle {
  switch (which) {
    case 'power':
      return kernel.isOn(machine) ? 'switchOff' : 'switchOn';
    case 'network':
      return kernel.isPlugged(machine) ? 'unplug' : 'plugIn';
    case 'disk':
      return isDiskFilled(machine) ? 'freeDisk' : 'fillDisk';
  }
}
