// Says who sent a packet. Its first hop may be a DNS lookup, which is on no node, as the places outside the cluster are.
import type { PacketHop, PacketWalk } from '../../lab-cluster/index.ts';

function firstHop({ hops }: PacketWalk): PacketHop | undefined {
  return hops.find(({ place }) => place !== 'coredns');
}

export function isFromOutside(walk: PacketWalk): boolean {
  return firstHop(walk)?.node === '';
}

/** `pods/namespace/name`, or empty if no pod sent it. */
export function sendingPod(walk: PacketWalk): string {
  const place = firstHop(walk)?.place ?? '';
  return place.includes('/') ? `pods/${place}` : '';
}
