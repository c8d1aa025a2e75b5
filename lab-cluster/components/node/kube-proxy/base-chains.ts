// The chains that exist even without Services: the jumps from the kernel's built-in chains, and masquerading.
// Models pkg/proxy/iptables/proxier.go (iptablesJumpChains and the constant part of syncProxyRules).
import type { Chain, ConnectionState, Match, Rule } from '../../../base/sim/netfilter.ts';
import { MASQUERADE_MARK, drop, jump, rule } from './rules.ts';

const marked = { kind: 'mark', value: MASQUERADE_MARK, mask: MASQUERADE_MARK } as const;

function chain(name: string, rules: readonly Rule[]): Chain {
  return { name, rules };
}

/** A jump that applies only to the first packet of a connection. */
function firstPacket(comment: string, target: string): Rule {
  return { matches: [state('NEW'), { kind: 'comment', text: comment }], target: jump(target) };
}

function state(...states: readonly ConnectionState[]): Match {
  return { kind: 'conntrack', states };
}

const firewall = firstPacket('kubernetes load balancer firewall', 'KUBE-PROXY-FIREWALL');
const portals = firstPacket('kubernetes service portals', 'KUBE-SERVICES');
const externalPortals = firstPacket('kubernetes externally-visible service portals', 'KUBE-EXTERNAL-SERVICES');
const toFirewall: Rule = { matches: [], target: jump('KUBE-FIREWALL') };
const loopback = '127.0.0.0/8';

/**
 * Other machines may not reach what listens on 127.0.0.1 only. Node ports need the kernel setting that would allow it.
 */
const localnet: Rule = {
  source: { range: loopback, negated: true },
  destination: { range: loopback },
  matches: [
    { kind: 'comment', text: 'block incoming localnet connections' },
    { kind: 'conntrack', states: ['RELATED', 'ESTABLISHED', 'DNAT'], negated: true },
  ],
  target: drop,
};

/** kube-proxy notices by this chain that another program has deleted all rules. */
const canary = chain('KUBE-PROXY-CANARY', []);

const natPortals = rule({ comment: 'kubernetes service portals' }, jump('KUBE-SERVICES'));

export const baseNatChains: readonly Chain[] = [
  chain('PREROUTING', [natPortals]),
  chain('INPUT', []),
  chain('OUTPUT', [natPortals]),
  chain('POSTROUTING', [rule({ comment: 'kubernetes postrouting rules' }, jump('KUBE-POSTROUTING'))]),
  canary,
  chain('KUBE-MARK-MASQ', [{ matches: [], target: { kind: 'mark', value: MASQUERADE_MARK, mask: MASQUERADE_MARK } }]),
  chain('KUBE-POSTROUTING', [
    { matches: [{ ...marked, negated: true }], target: { kind: 'return' } },
    { matches: [], target: { kind: 'mark', value: MASQUERADE_MARK, mask: 0 } },
    rule({ comment: 'kubernetes service traffic requiring SNAT' }, { kind: 'masquerade', randomPort: true }),
  ]),
];

export const baseFilterChains: readonly Chain[] = [
  canary,
  chain('KUBE-FIREWALL', [localnet]),
  chain('INPUT', [
    toFirewall,
    firewall,
    rule({ comment: 'kubernetes health check service ports' }, jump('KUBE-NODEPORTS')),
    externalPortals,
  ]),
  chain('FORWARD', [
    firewall,
    rule({ comment: 'kubernetes forwarding rules' }, jump('KUBE-FORWARD')),
    portals,
    externalPortals,
  ]),
  chain('OUTPUT', [toFirewall, firewall, portals]),
  chain('KUBE-FORWARD', [
    { matches: [state('INVALID'), { kind: 'counter', name: 'ct_state_invalid_dropped_pkts' }], target: drop },
    { matches: [{ kind: 'comment', text: 'kubernetes forwarding rules' }, marked], target: { kind: 'accept' } },
    {
      matches: [{ kind: 'comment', text: 'kubernetes forwarding conntrack rule' }, state('RELATED', 'ESTABLISHED')],
      target: { kind: 'accept' },
    },
  ]),
];

/** Must stay last in nat's KUBE-SERVICES: node ports match every address of the node. */
export const nodePortsRule: Rule = rule(
  { comment: 'kubernetes service nodeports; NOTE: this must be the last rule in this chain', local: 'dst' },
  jump('KUBE-NODEPORTS'),
);
