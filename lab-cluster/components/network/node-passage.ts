// Passes one packet through one node: nat PREROUTING, the routing decision, the filter table, nat POSTROUTING. Notes a
// hop for every rule that had an effect.
import { isInRange } from '../../base/sim/address.ts';
import { chooseServer, virtualServerOf, virtualText } from '../../base/sim/ipvs.ts';
import type { VirtualServer } from '../../base/sim/virtual-server.ts';
import type { Machine } from '../../base/sim/machine.ts';
import { nftRuleText } from '../../base/sim/nftables-text.ts';
import {
  EMPTY_RULESET,
  NETFILTER_SLOT,
  type Ruleset,
  type TableName,
  commentOf,
  ruleText,
} from '../../base/sim/netfilter.ts';
import {
  type Packet,
  type RuleHost,
  type TableVerdict,
  type TriedRule,
  evaluate,
} from '../../base/sim/netfilter-walk.ts';
import type { Rng } from '../../base/sim/sim.ts';
import { chainTable } from './chain-table.ts';
import { gatewayOf, podCidrOf, podNetworkOf } from './cni.ts';
import { CLUSTER_RANGE, masqueradeRules } from './masquerade.ts';
import { POLICY_SLOT, isolations } from './policy/policy-rules.ts';
import { mappedDestination } from './port-map.ts';
import { recentSenders } from './recent-senders.ts';
import { describeRule } from './rule-words.ts';
import type { WalkNotes } from './walk-notes.ts';
import type { ClusterNetwork } from './walk-types.ts';
import type { HopAct, WalkEnd } from './walk-words.ts';

/** The packet before and after a node. Connection tracking needs both to route the reply. */
export type NodePassage = {
  readonly at: Machine;
  readonly before: Packet;
  readonly packet: Packet;
} & (
  | { readonly next: 'delivered' | 'ended' }
  | { readonly next: 'other-node' | 'internet'; readonly machine: Machine }
);

type Route =
  | { readonly to: 'host' }
  | { readonly to: 'pod'; readonly outgoing: string }
  | { readonly to: 'node' | 'internet'; readonly machine: Machine; readonly outgoing: string }
  | { readonly to: 'nowhere'; readonly why: WalkEnd };

/** What a whole walk has in common. */
export interface Passing {
  readonly network: ClusterNetwork;
  readonly rng: Rng;
  readonly notes: WalkNotes;
}

/** `isOwn`: a process of this machine sends the packet, so it passes OUTPUT instead of PREROUTING and FORWARD. */
export function passNode({ network, rng, notes }: Passing, at: Machine, before: Packet, isOwn: boolean): NodePassage {
  const ruleset = (at.kernel.get(NETFILTER_SLOT) as Ruleset | undefined) ?? EMPTY_RULESET;
  const policies = network.skipsPolicies === true ? undefined : (at.kernel.get(POLICY_SLOT) as Ruleset | undefined);
  const recent = recentSenders(at, network.nowUs);
  const host = (outgoingAddress: string): RuleHost => ({
    isLocal: (address) => isAddressOf(at, address),
    state: 'NEW',
    outgoingAddress,
    primaryAddress: at.address,
    draw: () => rng.unit(),
    recent,
  });
  const run = (
    rules: Ruleset,
    table: TableName,
    chain: string,
    packet: Packet,
    outgoing = at.address,
  ): TableVerdict => {
    const verdict = evaluate(rules, table, chain, packet, host(outgoing));
    noteRules(at, rules, packet, verdict, notes);
    return verdict;
  };
  const filter = (packet: Packet, isForHost: boolean): TableVerdict => {
    if (isOwn && !(isForHost && ruleset.ipvs !== undefined)) return run(ruleset, 'filter', 'OUTPUT', packet);
    if (isForHost) return run(ruleset, 'filter', 'INPUT', packet);
    const allowed = policies === undefined ? undefined : run(policies, 'filter', 'FORWARD', packet);
    return allowed === undefined || allowed.verdict === 'accept' ? run(ruleset, 'filter', 'FORWARD', packet) : allowed;
  };

  const entering = run(ruleset, 'raw', isOwn ? 'OUTPUT' : 'PREROUTING', before);
  if (entering.verdict !== 'accept') {
    endByRule(at, entering, notes);
    return { at, before, packet: before, next: 'ended' };
  }
  const translated = forwardHostPort(at, run(ruleset, 'nat', isOwn ? 'OUTPUT' : 'PREROUTING', before).packet, notes);
  const { ipvs } = ruleset;
  const virtual = ipvs === undefined ? undefined : virtualServerOf(ipvs, translated, host('').isLocal);
  const routed = virtual === undefined ? translated : balance(at, virtual, translated, network.nowUs, notes);
  if (routed === undefined) return { at, before, packet: translated, next: 'ended' };
  const route: Route =
    ipvs?.addresses.has(routed.destination) === true ? { to: 'host' } : routeOf(network, at, routed.destination);
  // The bridge passes a packet between two of its pods without routing it.
  const isBridged =
    route.to === 'pod' && routed.destination === before.destination && podNetworkOf(at).has(before.source);
  if (!isOwn && !isBridged && route.to !== 'host' && network.forwards?.(at) === false) {
    notes.end('dropped', { type: 'noForwarding', node: at.name });
    return { at, before, packet: routed, next: 'ended' };
  }
  const filtered = filter(routed, route.to === 'host');
  if (filtered.verdict !== 'accept') {
    endByRule(at, filtered, notes);
    return { at, before, packet: filtered.packet, next: 'ended' };
  }
  if (route.to === 'nowhere') {
    notes.end('unroutable', route.why);
    return { at, before, packet: routed, next: 'ended' };
  }
  if (route.to === 'host') return { at, before, packet: routed, next: 'delivered' };
  const proxied = run(ruleset, 'nat', 'POSTROUTING', { ...filtered.packet, mark: routed.mark }, route.outgoing).packet;
  if (route.to === 'pod') return { at, before, packet: proxied, next: 'delivered' };
  const { packet } = run(masqueradeRules(at), 'nat', 'POSTROUTING', proxied, route.outgoing);
  if (route.to === 'internet') {
    const act: HopAct = { type: 'leaves', address: packet.destination };
    notes.hop(at.name, at.name, 'default route', act, packet, { assignedBy: 'the machines’ network' });
    return { at, before, packet, next: 'internet', machine: route.machine };
  }
  const range = podCidrOf(route.machine);
  const act: HopAct = isInRange(packet.destination, range)
    ? { type: 'overlay', range, node: route.machine.name, from: at.address, address: route.machine.address }
    : { type: 'toNode', node: route.machine.name, address: route.machine.address };
  notes.hop(at.name, at.name, `route to ${route.machine.name}`, act, packet, {
    assignedBy: 'kube-controller-manager (node IPAM)',
  });
  notes.name(range, { type: 'range', name: route.machine.name });
  return { at, before, packet, next: 'other-node', machine: route.machine };
}

function isAddressOf(machine: Machine, address: string): boolean {
  return address === machine.address || address === gatewayOf(machine) || address.startsWith('127.');
}

function forwardHostPort(at: Machine, packet: Packet, notes: WalkNotes): Packet {
  const mapped = mappedDestination(at, packet);
  if (mapped === undefined || !isAddressOf(at, packet.destination)) return packet;
  // The pod's reply to 127.0.0.1 or to its own address would never leave it.
  const isMasked = packet.source.startsWith('127.') || packet.source === mapped.destination;
  const next = { ...packet, ...mapped, source: isMasked ? gatewayOf(at) : packet.source };
  const act: HopAct = {
    type: 'hostPort',
    hostPort: packet.destinationPort,
    address: mapped.destination,
    port: mapped.destinationPort,
  };
  notes.hop(at.name, at.name, 'host port', act, next, { assignedBy: `CNI on ${at.name}` });
  return next;
}

/** IPVS replaces the destination by a real server. Undefined: it has none, and refuses the connection. */
function balance(
  at: Machine,
  virtual: VirtualServer,
  packet: Packet,
  nowUs: number,
  notes: WalkNotes,
): Packet | undefined {
  const server = chooseServer(at, virtual, packet.source, nowUs);
  if (server === undefined) {
    notes.end('refused', { type: 'noRealServer', node: at.name, service: virtual.service, uid: virtual.serviceUid });
    return undefined;
  }
  const next = { ...packet, destination: server.address, destinationPort: server.port };
  const chosen = `${server.address}:${server.port}`;
  const share = 1 / virtual.servers.length;
  const act: HopAct = {
    type: 'ipvs',
    endpoint: chosen,
    count: virtual.servers.length,
    scheduler: virtual.scheduler,
    service: virtual.service,
    uid: virtual.serviceUid,
  };
  notes.hop(at.name, at.name, 'IPVS', act, next, {
    rule: virtualText(virtual),
    assignedBy: 'CNI, published in the EndpointSlice',
  });
  notes.choice({
    service: virtual.service.split(':')[0] ?? '',
    chain: 'IPVS',
    scheduler: virtual.scheduler,
    rows: virtual.servers.map(({ address, port }) => {
      const endpoint = `${address}:${port}`;
      return { endpoint, probability: share, share, chosen: endpoint === chosen };
    }),
  });
  return next;
}

function routeOf(network: ClusterNetwork, at: Machine, destination: string): Route {
  if (destination === at.address || destination === gatewayOf(at)) return { to: 'host' };
  // Simplified: pods from a subnet of the plugin's own share the node's bridge, and replies find them. Other nodes have
  // no route to them.
  if (podNetworkOf(at).has(destination)) return { to: 'pod', outgoing: gatewayOf(at) };
  if (isInRange(destination, podCidrOf(at))) {
    return { to: 'nowhere', why: { type: 'staleRule', node: at.name, address: destination } };
  }
  const { machines, internet } = network;
  const machine = machines.find(
    (other) =>
      other !== at && other !== internet && (other.address === destination || isInRange(destination, podCidrOf(other))),
  );
  if (machine !== undefined) return { to: 'node', machine, outgoing: at.address };
  const isOutside = !isInRange(destination, CLUSTER_RANGE) && !destination.startsWith('127.');
  if (internet !== undefined && isOutside) return { to: 'internet', machine: internet, outgoing: at.address };
  return { to: 'nowhere', why: { type: 'noRule', node: at.name, address: destination } };
}

/** REJECT answers the sender at once; DROP sends no reply. */
function endByRule(at: Machine, { verdict, tried, packet }: TableVerdict, notes: WalkNotes): void {
  const last = tried.at(-1);
  // A rule without a comment was reached through one that says why.
  const reason = tried.findLast((each) => each.matched && wordsOf(each) !== '');
  const comment = reason && wordsOf(reason);
  const isolation = last && isolations.get(last.rule);
  const { protocol, source, destination: address, destinationPort: port } = packet;
  const isRefused = verdict === 'reject';
  if (isolation)
    notes.end('dropped', {
      type: 'policy',
      ...isolation,
      node: at.name,
      protocol,
      source,
      address,
      port,
      comment: comment ?? '',
    });
  else
    notes.end(isRefused ? 'refused' : 'dropped', {
      type: 'rule',
      node: at.name,
      isRefused,
      comment,
      purpose: (reason?.verdict ?? reason?.rule)?.purpose,
    });
}

function wordsOf({ verdict, rule }: TriedRule): string {
  return verdict?.comment ?? commentOf(rule);
}

/**
 * Notes a hop for each matching rule that has a description. Jumps that only structure kube-proxy's chains have none.
 */
function noteRules(
  at: Machine,
  ruleset: Ruleset,
  entering: Packet,
  { packet, tried }: TableVerdict,
  notes: WalkNotes,
): void {
  const matched = tried.filter((each) => each.matched);
  matched.forEach((each, index) => {
    const words = describeRule(each, tried, packet);
    if (words === undefined) return;
    // Only the last matching rule of a table changes addresses.
    const leaving = index === matched.length - 1 ? packet : entering;
    notes.hop(at.name, at.name, each.chain, words.act, leaving, {
      rule: textOf(ruleset, each),
      assignedBy: words.assignedBy,
    });
    if (words.owner !== undefined) notes.name(entering.destination, words.owner);
    if (words.isChoice) noteChoice(ruleset, each, tried, notes);
    if (each.rule.target?.kind === 'masquerade') nameMasquerade(at, packet.source, notes);
  });
}

function textOf({ format }: Ruleset, { chain, rule }: TriedRule): string {
  return format === 'nftables' ? nftRuleText(rule) : ruleText(chain, rule);
}

function nameMasquerade(at: Machine, source: string, notes: WalkNotes): void {
  if (source === at.address) notes.name(source, { type: 'machine', name: at.name });
  else notes.name(source, { type: 'bridge', node: at.name, range: podCidrOf(at) });
}

function noteChoice(ruleset: Ruleset, chosen: TriedRule, tried: readonly TriedRule[], notes: WalkNotes): void {
  const chain = ruleset.nat.get(chosen.chain);
  if (chain === undefined) return;
  notes.choice(chainTable(chain, chosen, tried));
}
