// Puts the machine of a node into a state: off or on, unplugged or plugged in, with a full or a free disk. It is for
// callers outside the editor, which reach the cluster through the port of its API server.
import { withFault } from '../../cluster/faults/short-form.ts';
import { checkMachineName } from '../../cluster/faults/components.ts';
import { type MachineChange, machineChanges } from '../../cluster/faults/switches.ts';
import { check, text } from './checks.ts';
import { defineMethod } from './method.ts';

const change = check<MachineChange>(
  `one of ${Object.keys(machineChanges).join(', ')}`,
  (value) => typeof value === 'string' && Object.hasOwn(machineChanges, value),
);

export const setMachine = defineMethod({
  name: 'setMachine',
  params: { machine: text, change },
  run(lab, params) {
    const { parts } = lab.cluster;
    checkMachineName(parts, params.machine);
    const { loadBalancer, controlPlane } = parts.machines;
    if (params.machine === (loadBalancer ?? controlPlane).name && params.change === 'switchOff')
      throw new Error(
        `${params.machine} stays on: without its ${loadBalancer === undefined ? 'API server' : 'port'}, this command could not switch it on again`,
      );
    return withFault(lab.cluster.faults, () => ({
      isChanged: lab.applyFault({ type: 'machine', machine: params.machine, change: params.change }),
    }));
  },
});
