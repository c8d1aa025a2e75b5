// Forwards the host ports of a node to its pods. Models the CNI plugin portmap.
// Simplified: the mappings are a table of their own, so `iptables-save` does not show them.
import type { HostPort } from '../../api/core/pod/host-ports.ts';
import { type Machine, slot } from '../../base/sim/machine.ts';
import type { Packet } from '../../base/sim/netfilter-walk.ts';

/** Kernel slot with the host ports of pods, by the pod's address. */
const PORT_MAP_SLOT = 'port-map';

type PortMap = Map<string, readonly HostPort[]>;
type Destination = Pick<Packet, 'destination' | 'destinationPort'>;

export function mapPorts(machine: Machine, address: string, ports: readonly HostPort[]): void {
  slot<PortMap>(machine.kernel, PORT_MAP_SLOT, () => new Map()).set(address, ports);
}

export function unmapPorts(machine: Machine, address: string): void {
  portMapOf(machine)?.delete(address);
}

/** The pod and port for a packet to one of the node's own addresses. Undefined if no pod has that host port. */
export function mappedDestination(
  machine: Machine,
  packet: Destination & Pick<Packet, 'protocol'>,
): Destination | undefined {
  const matches = ({ ip, port, protocol }: HostPort): boolean =>
    port === packet.destinationPort &&
    protocol.toLowerCase() === packet.protocol &&
    (ip === '0.0.0.0' || ip === packet.destination);
  for (const [destination, ports] of portMapOf(machine) ?? []) {
    const found = ports.find(matches);
    if (found !== undefined) return { destination, destinationPort: found.containerPort };
  }
  return undefined;
}

function portMapOf({ kernel }: Machine): PortMap | undefined {
  return kernel.get(PORT_MAP_SLOT) as PortMap | undefined;
}
