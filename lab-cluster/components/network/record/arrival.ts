// Finds the pod to which a walk led, and reads what the nodes had at that moment.
import type { Machine } from '../../../base/sim/machine.ts';
import { NETFILTER_SLOT, type Ruleset } from '../../../base/sim/netfilter.ts';
import { podNetworkOf } from '../cni.ts';
import type { PacketWalk } from '../packet-walk-types.ts';
import { POLICY_SLOT } from '../policy/policy-rules.ts';
import type { ClusterNetwork } from '../walk-types.ts';
import type { FoundOnNodes } from './record-types.ts';

export interface Receiver {
  readonly machine: Machine;
  readonly address: string;
  /** `namespace/name`. Undefined for the machine itself. */
  readonly pod: string | undefined;
}

export function receiverAt(endpoint: string, { machines }: ClusterNetwork): Receiver | undefined {
  const [address = ''] = endpoint.split(':');
  for (const machine of machines) {
    const owner = podNetworkOf(machine).get(address);
    if (owner !== undefined) return { machine, address, pod: owner.split('/', 2).join('/') };
  }
  return undefined;
}

export function foundOnNodes(
  { hops }: PacketWalk,
  receiver: Receiver | undefined,
  network: ClusterNetwork,
): FoundOnNodes {
  const firstNode = hops.find(({ node }) => node !== '')?.node;
  const kernel = network.machines.find(({ name }) => name === firstNode)?.kernel;
  const rules = kernel?.get(NETFILTER_SLOT) as Ruleset | undefined;
  return {
    listening: (receiver && network.listening?.(receiver.machine, receiver.address)) ?? [],
    mode: rules?.ipvs === undefined ? (rules?.format ?? 'iptables') : 'ipvs',
    hasPolicyRules: kernel?.has(POLICY_SLOT) === true,
  };
}
