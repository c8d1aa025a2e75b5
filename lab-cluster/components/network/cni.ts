// The network plugin of a node: it gives each pod an address from the node's range, and frees the address later.
// Models the CNI plugins bridge and host-local.
import type { HostPort } from '../../api/core/pod/host-ports.ts';
import { formatAddress, isInRange, parseRange } from '../../base/sim/address.ts';
import { type Machine, slot } from '../../base/sim/machine.ts';
import { remembered } from '../../base/text/remembered.ts';
import { closeSockets } from '../../unix/sockets/machine-sockets.ts';
import { mapPorts, unmapPorts } from './port-map.ts';
import type { AddressOwner } from './address-owner.ts';

/**
 * Kernel slot with the node's pod range, for example `10.244.1.0/24`. The kubelet writes it once its Node has
 * spec.podCIDR.
 */
export const POD_CIDR_SLOT = 'podCidr';
/**
 * Kernel slot that maps each address to its pod, by the runtime's name for the pod. A reboot clears it, as it ends the
 * pods.
 */
const POD_NETWORK_SLOT = 'pod-network';
/**
 * File with the address that was allocated last. The next search starts after it, so that a freed address is not reused
 * at once.
 */
const LAST_RESERVED_FILE = '/var/lib/cni/networks/last_reserved_ip';
/** Kernel slot with the addresses that wait for their pods, in a cluster that continues from its saved state. */
const RESERVED_SLOT = 'reserved-addresses';

export type PodNetwork = Map<string, string>;

/** The pod's address, or the plugin's error message. */
export type CniResult =
  { readonly ok: true; readonly address: string } | { readonly ok: false; readonly message: string };

/** `podKey` starts with `namespace/name`. More can follow after another slash. */
export interface Cni {
  /**
   * Allocates an address for a pod, or returns an error. A second call for the same pod returns the same address.
   * `subnet` replaces the node's range.
   */
  tryAdd(machine: Machine, podKey: string, hostPorts?: readonly HostPort[], subnet?: string): CniResult;
  /** Frees the pod's address. Does nothing when the pod has none. */
  remove(machine: Machine, podKey: string): void;
}

export function createCni(): Cni {
  return { tryAdd: addPod, remove: removePod };
}

export function podNetworkOf(machine: Machine): PodNetwork {
  return slot<PodNetwork>(machine.kernel, POD_NETWORK_SLOT, () => new Map());
}

export function reserveAddress(machine: Machine, podKey: string, address: string): void {
  slot<PodNetwork>(machine.kernel, RESERVED_SLOT, () => new Map()).set(address, podKey);
}

/** Changes whenever a pod gets an address or loses it. */
export function podNetworkVersion(machine: Machine): string {
  return `${podNetworkOf(machine).size} ${String(machine.disk.get(LAST_RESERVED_FILE))}`;
}

/** The node's address on the bridge: the first address of the pod range. Empty while the node has no range. */
export function gatewayOf(machine: Machine): string {
  return gatewayOfRange(podCidrOf(machine));
}

/** Each packet is compared with it several times. */
const gatewayOfRange = remembered((cidr) => {
  const range = parseRange(cidr);
  return range === undefined ? '' : formatAddress(range.first + 1);
});

export function podCidrOf(machine: Machine): string {
  const cidr = machine.kernel.get(POD_CIDR_SLOT);
  return typeof cidr === 'string' ? cidr : '';
}

export function podOwner(name: string, machine: Machine, address: string): AddressOwner {
  const range = podCidrOf(machine);
  return { type: 'pod', name, node: machine.name, range: isInRange(address, range) ? range : undefined };
}

function addPod(
  machine: Machine,
  podKey: string,
  hostPorts?: readonly HostPort[],
  subnet = podCidrOf(machine),
): CniResult {
  const network = podNetworkOf(machine);
  for (const [address, owner] of network) if (owner === podKey) return { ok: true, address };
  const range = parseRange(subnet);
  if (range === undefined) {
    return { ok: false, message: 'failed to set up pod network: the node has no podCIDR yet' };
  }
  // The first two addresses of the range belong to the network and the bridge, the last one is the broadcast address.
  const first = range.first + 2;
  const count = range.size - 3;
  const last = machine.disk.get(LAST_RESERVED_FILE);
  const start = typeof last === 'number' && last >= first && last < first + count ? last + 1 - first : 0;
  const reserved = machine.kernel.get(RESERVED_SLOT) as PodNetwork | undefined;
  const [own] = [...(reserved ?? [])].find(([, owner]) => owner === podKey) ?? [];
  if (own !== undefined) reserved?.delete(own);
  for (let step = 0; step < count; step++) {
    const value = first + ((start + step) % count);
    const address = formatAddress(value);
    if (network.has(address) || (own === undefined ? reserved?.has(address) === true : address !== own)) continue;
    network.set(address, podKey);
    if (hostPorts !== undefined) mapPorts(machine, address, hostPorts);
    machine.disk.set(LAST_RESERVED_FILE, value);
    return { ok: true, address };
  }
  // The node has another range now.
  if (own !== undefined) return addPod(machine, podKey, hostPorts, subnet);
  const span = `${formatAddress(first - 1)}-${formatAddress(first + count - 1)}`;
  return { ok: false, message: `failed to allocate for range 0: no IP addresses available in range set: ${span}` };
}

function removePod(machine: Machine, podKey: string): void {
  const network = podNetworkOf(machine);
  for (const [address, owner] of network) {
    if (owner !== podKey) continue;
    network.delete(address);
    unmapPorts(machine, address);
    closeSockets(machine, address);
  }
}
