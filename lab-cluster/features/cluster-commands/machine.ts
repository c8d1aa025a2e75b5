// `kubelab machine`: switches a machine off, unplugs it or fills its disk, and undoes each of these.
import type { MachineChange } from '../../cluster/faults/switches.ts';
import type { MachineArguments } from './arguments.ts';
import { shortFormLines } from './fault.ts';
import { type Asking, call, type Printed } from './questions.ts';

const STATES: Readonly<Record<MachineChange, readonly [verb: 'is' | 'has', state: string, next: string]>> = {
  switchOff: ['is', 'switched off', 'Within 50 s its node is NotReady, and 300 s later its pods are evicted'],
  switchOn: ['is', 'switched on', 'Its kubelet reports again, and restarts the pods that the node still has'],
  unplug: [
    'is',
    'unplugged',
    'Its containers keep running. Within 50 s its node is NotReady, and 300 s later its pods are evicted',
  ],
  plugIn: ['is', 'plugged in', 'Its kubelet reports again, and stops the pods that were evicted'],
  fillDisk: ['has', 'a full disk', 'Within 20 s its node has DiskPressure, removes unused images and evicts pods'],
  freeDisk: ['has', 'space on its disk', 'Its node keeps DiskPressure for 5 more minutes'],
  resetKubelet: ['has', 'the kubelet settings of a new machine', 'Its kubelet starts again'],
};

const WITHOUT_KUBELET = /^(?:etcd-\d+|load-balancer)$/;

export function* machine({ node, change }: MachineArguments): Asking<Printed> {
  const { isChanged, fault } = yield* call('setMachine', { machine: node, change });
  const [verb, state, next] = STATES[change];
  return {
    lines: [
      isChanged
        ? `${node} ${verb} ${state}.${WITHOUT_KUBELET.test(node) ? '' : ` ${next}.`}`
        : `${node} ${verb === 'is' ? 'is already' : 'already has'} ${state}.`,
      ...shortFormLines(fault),
    ],
    exitCode: 0,
  };
}
