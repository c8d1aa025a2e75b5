// The interfaces and routes of a node, as `ip` shows them. They say what `node-passage.ts` does with a packet.
// Simplified: they are the same for every network plugin: a bridge for the node's pods, and VXLAN to the other nodes.
import type { Machine } from '../../base/sim/machine.ts';
import { hexOf } from '../../base/text/byte-text.ts';
import { sha256 } from '../../base/text/digest.ts';
import type { MachineLink, MachineRoute, NetworkLayout } from '../../unix/network.ts';
import { namespaceOfPod } from '../../unix/sockets/pod-addresses.ts';
import { gatewayOf, podCidrOf, podNetworkOf } from './cni.ts';
import { ROUTER_ADDRESS } from './router.ts';

/** The interface that connects a node to the machines' network. */
export const NODE_INTERFACE = 'eth0';
const BRIDGE = 'cni0';
const OVERLAY = 'vxlan0';

export function machineLayout(machine: Machine, machines: readonly Machine[]): NetworkLayout {
  const { address } = machine;
  const links: MachineLink[] = [
    { name: 'lo', type: 'loopback', mtu: 65_536, address: '127.0.0.1/8', hardwareOf: '' },
    { name: NODE_INTERFACE, type: 'ether', mtu: 1500, address: `${address}/16`, hardwareOf: address },
  ];
  const routes: MachineRoute[] = [
    { to: 'default', via: ROUTER_ADDRESS, device: NODE_INTERFACE, source: address },
    { to: '10.0.0.0/16', device: NODE_INTERFACE, source: address },
  ];
  const range = podCidrOf(machine);
  if (range === '') return { links, routes, namespaces: [] };
  const firstOf = (cidr: string): string => cidr.replace(/\/\d+$/, '');
  const gateway = gatewayOf(machine);
  links.push(
    { name: OVERLAY, type: 'vxlan', mtu: 1450, address: `${firstOf(range)}/32`, hardwareOf: firstOf(range) },
    { name: BRIDGE, type: 'bridge', mtu: 1450, address: range.replace(/^[^/]+/, gateway), hardwareOf: gateway },
  );
  for (const [pod, key] of podNetworkOf(machine))
    links.push({
      name: `veth${hexOf(sha256(key).slice(0, 4))}`,
      type: 'veth',
      mtu: 1450,
      master: BRIDGE,
      hardwareOf: pod.replace(/^\d+/, '254'),
    });
  for (const to of machines.map(podCidrOf)) {
    if (to === range) routes.push({ to, device: BRIDGE, source: gateway });
    else if (to !== '') routes.push({ to, via: firstOf(to), device: OVERLAY, source: firstOf(range) });
  }
  const namespaces = [...podNetworkOf(machine)].map(([pod, key]) => ({
    name: namespaceOfPod(key.replace(/^.*\//, '')),
    address: pod,
  }));
  return { links, routes, namespaces };
}
