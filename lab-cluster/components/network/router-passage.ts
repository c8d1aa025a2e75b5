// Passes a packet from outside through the router of the user's own network, to the machine that announced its
// destination.
import { isInRange } from '../../base/sim/address.ts';
import type { Machine } from '../../base/sim/machine.ts';
import type { Packet } from '../../base/sim/netfilter-walk.ts';
import { arpAnswers } from './arp.ts';
import type { Passing } from './node-passage.ts';
import { LOCAL_RANGE, neighboursOf, ROUTER_ADDRESS } from './router.ts';
import type { ClusterNetwork } from './walk-types.ts';
import type { HopAct } from './walk-words.ts';

/** Undefined in a cluster of a cloud provider. */
export function routerOf({ machines }: ClusterNetwork): Machine | undefined {
  return machines.find(({ address }) => address === ROUTER_ADDRESS);
}

/** Returns the machine to which the router sends the packet. Undefined if it has no way. */
export function passRouter({ network, rng, notes }: Passing, router: Machine, packet: Packet): Machine | undefined {
  const { destination } = packet;
  const hop = (act: HopAct, assignedBy = 'the machines’ network'): void =>
    notes.hop('router', '', 'Router', act, packet, { assignedBy });
  if (network.isRunning?.('router') === false) {
    notes.end('dropped', { type: 'routerDown' });
    return undefined;
  }
  const learned = [...neighboursOf(router)].filter(({ prefixes }) =>
    prefixes.some((prefix) => isInRange(destination, prefix)),
  );
  const neighbour = learned[rng.below(Math.max(1, learned.length))];
  const next = network.machines.find(({ address }) => address === neighbour?.address);
  if (next !== undefined) {
    notes.name(destination, { type: 'announced' });
    hop({ type: 'bgp', address: destination, count: learned.length, node: next.name }, 'MetalLB’s speaker');
    return next;
  }
  if (!isInRange(destination, LOCAL_RANGE)) {
    hop({ type: 'noRoute', address: destination });
    notes.end('unroutable', { type: 'unannounced', address: destination, range: LOCAL_RANGE });
    return undefined;
  }
  const owner = network.machines.find((machine) => network.isUp(machine) && answersArp(network, machine, destination));
  if (owner === undefined) {
    hop({ type: 'arp', address: destination });
    notes.end('unroutable', { type: 'noArp', address: destination });
    return undefined;
  }
  const isService = owner.address !== destination;
  if (isService) notes.name(destination, { type: 'announced' });
  hop({ type: 'arp', address: destination, node: owner.name, isService }, isService ? 'MetalLB’s speaker' : undefined);
  return owner;
}

function answersArp({ isRunning }: ClusterNetwork, machine: Machine, address: string): boolean {
  if (machine.address === address) return true;
  const process = arpAnswers(machine).get(address);
  return process !== undefined && isRunning?.(process) !== false;
}
