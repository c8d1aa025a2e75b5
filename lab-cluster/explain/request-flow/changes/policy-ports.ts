// The ports on which NetworkPolicies let one pod reach another. It matches pods with the functions of the network
// plugin.
import type { NetworkPolicyPeer, NetworkPolicyPort } from '../../../api/networking/network-policy/kind.ts';
import { isInRange } from '../../../base/sim/address.ts';
import { listed } from '../../../base/text/phrases.ts';
import { isPeer } from '../../../components/network/policy/peer-matches.ts';
import { isolates, partsOf } from '../../../components/network/policy/policy-rules.ts';
import type { PolicyPod, PolicyState } from '../../../components/network/policy/policy-state.ts';
import { distinct } from '../wording.ts';

export type PolicySide = 'ingress' | 'egress';

interface PortRange {
  readonly protocol: string;
  readonly first: number;
  readonly last: number;
}

const MAX_PORT = 65_535;
const ALL_PORTS: readonly PortRange[] = ['TCP', 'UDP', 'SCTP'].map((protocol) => ({
  protocol,
  first: 1,
  last: MAX_PORT,
}));

/** Both the sender's egress and the receiver's ingress must allow a port. */
export function openPorts(state: PolicyState, from: PolicyPod, to: PolicyPod): readonly PortRange[] {
  const admitted = portsOfSide(state, 'ingress', to, from);
  return portsOfSide(state, 'egress', from, to).flatMap(({ protocol, first, last }) =>
    admitted
      .filter((other) => other.protocol === protocol && other.first <= last && first <= other.last)
      .map((other) => ({ protocol, first: Math.max(first, other.first), last: Math.min(last, other.last) })),
  );
}

export function portsOfSide(
  state: PolicyState,
  side: PolicySide,
  own: PolicyPod,
  other: PolicyPod,
): readonly PortRange[] {
  const policies = state.policies.filter((policy) => isolates(policy, side, own));
  if (policies.length === 0) return ALL_PORTS;
  const matches = (peer: NetworkPolicyPeer): boolean => {
    if (peer.ipBlock === undefined) return isPeer(state, own.namespace, peer, other);
    return (
      isInRange(other.address, peer.ipBlock.cidr) &&
      !peer.ipBlock.except?.some((range) => isInRange(other.address, range))
    );
  };
  return policies
    .flatMap((policy) => partsOf(policy, side))
    .filter(({ peers }) => peers.length === 0 || peers.some(matches))
    .flatMap(({ ports }) =>
      ports.length === 0 ? ALL_PORTS : ports.flatMap((port) => rangesOf(port, side === 'ingress' ? own : other)),
    );
}

/** `none`, `all`, or a list such as `80 and 53/UDP`. */
export function portList(ranges: readonly PortRange[]): string {
  const isWhole = ({ protocol }: PortRange): boolean =>
    ranges.some((each) => each.protocol === protocol && each.first === 1 && each.last === MAX_PORT);
  if (ALL_PORTS.every(isWhole)) return 'all';
  const names = ranges.map(
    ({ protocol, first, last }) =>
      `${first}${last > first ? `-${last}` : ''}${protocol === 'TCP' ? '' : `/${protocol}`}`,
  );
  return listed(distinct(names).sort(), Infinity) || 'none';
}

function rangesOf({ protocol = 'TCP', port, endPort }: NetworkPolicyPort, receiver: PolicyPod): readonly PortRange[] {
  if (typeof port !== 'string') return [{ protocol, first: port ?? 1, last: endPort ?? port ?? MAX_PORT }];
  const named = receiver.ports.filter((each) => each.name === port && each.protocol === protocol.toLowerCase());
  return named.map((each) => ({ protocol, first: each.port, last: each.port }));
}
