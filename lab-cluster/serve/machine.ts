// `kubelab machine`: switches a machine of a served cluster off, unplugs it or fills its disk, and undoes each of these.
import type { MachineChange } from '../index.ts';
import type { MachineArguments } from './arguments.ts';
import type { Output } from './run.ts';
import { callLab, withCluster } from './served-cluster.ts';

const STATES: Readonly<Record<MachineChange, readonly [state: string, next: string]>> = {
  switchOff: ['is switched off', 'Within 50 s its node is NotReady, and 300 s later its pods are evicted'],
  switchOn: ['is switched on', 'Its kubelet reports again, and restarts the pods that the node still has'],
  unplug: ['is unplugged', 'Its containers keep running. Within 50 s its node is NotReady, and 300 s later its pods are evicted'],
  plugIn: ['is plugged in', 'Its kubelet reports again, and stops the pods that were evicted'],
  fillDisk: ['has a full disk', 'Within 20 s its node has DiskPressure, removes unused images and evicts pods'],
  freeDisk: ['has space on its disk', 'Its node keeps DiskPressure for 5 more minutes'],
  resetKubelet: ['has the kubelet settings of a new machine', 'Its kubelet starts again'],
};

/** Returns the exit code: 0 if the machine is in the wanted state. */
export function machine(args: MachineArguments, output: Output): Promise<0 | 1> {
  const { node, change } = args;
  return withCluster(args, output, async (client) => {
    const { isChanged } = await callLab(client, 'setMachine', { machine: node, change });
    const [state, next] = STATES[change];
    output.out(isChanged ? `${node} ${state}. ${next}.` : `${node} ${state} already.`);
    return 0;
  });
}
