// Follows a request from its sender to a pod, and the reply back, through the packet rules of each machine's kernel. It
// only reads the machines and uses no Service objects.
import { isIpv4 } from '../../base/text/ip.ts';
import { podOwner, gatewayOf, podNetworkOf } from './cni.ts';
import { type DnsResponse, isOutsideName } from './dns-records.ts';
import { answerPublicName } from './internet/public-names.ts';
import { hasService, siteAt } from './internet/sites.ts';
import { type NodePassage, passNode } from './node-passage.ts';
import { CLUSTER_DNS, DNS_PORT, nameServersOf } from './name-servers.ts';
import { passRouter, routerOf } from './router-passage.ts';
import { WalkNotes } from './walk-notes.ts';
import {
  type LoadBalancer,
  type PacketRequest,
  type PacketSender,
  type ClusterNetwork,
  loadBalancersOf,
} from './walk-types.ts';
import { isInRange } from '../../base/sim/address.ts';
import { healthChecksOf } from '../../base/sim/health-checks.ts';
import type { Machine } from '../../base/sim/machine.ts';
import { NETFILTER_SLOT } from '../../base/sim/netfilter.ts';
import type { Packet } from '../../base/sim/netfilter-walk.ts';
import type { Rng } from '../../base/sim/sim.ts';
import { isLoopbackOnlyAt } from '../../unix/sockets/machine-sockets.ts';
import type { PacketWalk } from './packet-walk-types.ts';
import type { HopAct, WalkEnd } from './walk-words.ts';
import { askedName } from './dns-lookup.ts';

export const INTERNET_CLIENT = '203.0.113.7';

/** A packet that passes more nodes than this is in a loop. It is dropped, like a packet whose time to live expires. */
const MAX_NODES = 6;
/** Health checks of the load balancer. Providers have 8 to 30 s and two to six failures. */
const CHECK_EVERY_US = 10_000_000;
const CHECKS_UNTIL_UNHEALTHY = 3;
const CHECKS_UNTIL_HEALTHY = 2;
const FIRST_EPHEMERAL_PORT = 32768;
const EPHEMERAL_PORTS = 28232;

/** The server that a packet has reached, and the sender as the server sees it. */
export interface Delivery {
  readonly machine: Machine;
  readonly packet: Packet;
}

/** `delivery` is absent if no server accepts the connection. */
export function routePacket(
  network: ClusterNetwork,
  request: PacketRequest,
  rng: Rng,
): { readonly walk: PacketWalk; readonly delivery?: Delivery } {
  const walk = new Walk(network, request, rng);
  walk.run();
  const result = walk.notes.result(request);
  return { walk: result, ...(walk.delivery === undefined ? {} : { delivery: walk.delivery }) };
}

class Walk {
  readonly notes = new WalkNotes();
  delivery: Delivery | undefined;
  readonly #network: ClusterNetwork;
  readonly #request: PacketRequest;
  readonly #rng: Rng;
  /** The nodes that the packet has passed, in order. The reply passes them in reverse. */
  readonly #passages: NodePassage[] = [];
  #isRouted = false;
  #balancer: { readonly balancer: LoadBalancer; readonly before: Packet } | undefined;

  constructor(network: ClusterNetwork, request: PacketRequest, rng: Rng) {
    this.#network = network;
    this.#request = request;
    this.#rng = rng;
  }

  run(): void {
    const { from, to, port, protocol } = this.#request;
    const sourcePort = FIRST_EPHEMERAL_PORT + this.#rng.below(EPHEMERAL_PORTS);
    const start: Packet = {
      protocol,
      source: INTERNET_CLIENT,
      sourcePort,
      destination: to,
      destinationPort: port,
      mark: 0,
    };
    if (from.kind === 'internet') this.#fromInternet(start);
    else if (from.kind === 'pod') this.#fromPod(from.pod, start);
    else this.#fromNode(from, start);
  }

  #fromInternet(packet: Packet): void {
    const { notes } = this;
    notes.name(INTERNET_CLIENT, { type: 'client' });
    notes.hop(
      'client',
      '',
      'Client',
      { type: 'connects', address: packet.destination, port: packet.destinationPort },
      packet,
    );
    const balancers = loadBalancersOf(this.#network.machines);
    const balancer = balancers.find(({ ip }) => ip === packet.destination);
    if (balancer !== undefined) return this.#throughBalancer(balancer, packet);
    const router = routerOf(this.#network);
    const { via } = this.#request;
    if (router !== undefined && via === undefined) return this.#throughRouter(router, packet);
    const node = this.#machineAt(via ?? packet.destination);
    if (node !== undefined) {
      notes.name(node.address, { type: 'machine', name: node.name });
      return this.#atNode(node, packet, undefined);
    }
    notes.end('unroutable', { type: 'privateAddress', address: packet.destination });
  }

  #throughRouter(router: Machine, packet: Packet): void {
    const next = passRouter({ network: this.#network, rng: this.#rng, notes: this.notes }, router, packet);
    if (next === undefined) return;
    this.notes.name(next.address, { type: 'machine', name: next.name });
    this.#isRouted = true;
    this.#atNode(next, packet, undefined);
  }

  #throughBalancer(balancer: LoadBalancer, packet: Packet): void {
    const { notes } = this;
    const assignedBy = 'cloud-controller-manager';
    notes.name(balancer.ip, { type: 'balancer', name: balancer.name });
    const entry = balancer.ports.find(
      ({ port, protocol }) => port === packet.destinationPort && protocol.toLowerCase() === packet.protocol,
    );
    if (entry === undefined) {
      notes.hop('load balancer', '', 'Load balancer', { type: 'noListener', port: packet.destinationPort }, packet, {
        assignedBy,
      });
      return notes.end('refused', {
        type: 'noListener',
        port: packet.destinationPort,
        ports: balancer.ports.map(({ port }) => port),
      });
    }
    const { sourceRanges } = balancer;
    if (sourceRanges?.some((range) => isInRange(packet.source, range)) === false) {
      notes.hop('load balancer', '', 'Load balancer', { type: 'sourceRanges', ranges: sourceRanges }, packet, {
        assignedBy,
      });
      return notes.end('dropped', { type: 'sourceRanges', source: packet.source });
    }
    const nodes = this.#healthyNodes(balancer);
    const node = nodes[this.#rng.below(Math.max(1, nodes.length))];
    const machine = node === undefined ? undefined : this.#machineAt(node);
    if (node === undefined || machine === undefined) {
      notes.hop('load balancer', '', 'Load balancer', { type: 'noNode' }, packet, { assignedBy });
      return notes.end('dropped', { type: 'noHealthyNode' });
    }
    const onward: Packet = { ...packet, destination: node, destinationPort: entry.nodePort };
    this.#balancer = { balancer, before: packet };
    const act: HopAct = {
      type: 'picksNode',
      node: machine.name,
      count: nodes.length,
      port: entry.nodePort,
      isLocal: balancer.healthCheckPort !== undefined,
    };
    notes.hop('load balancer', '', 'Load balancer', act, onward, { assignedBy });
    notes.name(node, { type: 'machine', name: machine.name });
    notes.name(`:${entry.nodePort}`, { type: 'nodePort' });
    this.#atNode(machine, onward, undefined);
  }

  /**
   * Simplified: the health checks themselves are no packets. A node without a health check port answers them while it
   * is up.
   */
  #healthyNodes({ nodes, healthCheckPort }: LoadBalancer): readonly string[] {
    return nodes.filter((address) => {
      const machine = this.#machineAt(address);
      if (machine === undefined || !this.#passesChecks(machine)) return false;
      return healthCheckPort === undefined || (healthChecksOf(machine).get(healthCheckPort) ?? 0) > 0;
    });
  }

  /** The load balancer notices a change only after several checks. */
  #passesChecks(machine: Machine): boolean {
    const checks = Math.floor(this.#network.unchangedUs(machine) / CHECK_EVERY_US);
    return this.#network.isUp(machine) ? checks >= CHECKS_UNTIL_HEALTHY : checks < CHECKS_UNTIL_UNHEALTHY;
  }

  #fromPod(pod: string, start: Packet): void {
    const { notes } = this;
    const home = this.#homeOf(pod);
    if (home === undefined) return notes.end('unroutable', { type: 'noSender', pod });
    notes.name(home.address, podOwner(pod, home.machine, home.address));
    const destination = this.#lookUp({ kind: 'pod', pod }, start.destination, home.address);
    if (destination === undefined) return;
    const packet: Packet = { ...start, source: home.address, destination };
    const act: HopAct = { type: 'connects', address: destination, port: packet.destinationPort };
    notes.hop(pod, home.machine.name, podName(pod), act, packet, { assignedBy: `CNI on ${home.machine.name}` });
    this.#atNode(home.machine, packet, pod);
  }

  #fromNode(from: Extract<PacketSender, { kind: 'node' }>, start: Packet): void {
    const { notes } = this;
    const { node, pod } = from;
    const machine = this.#network.machines.find(({ name }) => name === node);
    if (machine === undefined) return notes.end('unroutable', { type: 'noMachine', node });
    notes.name(machine.address, { type: 'machine', name: node });
    const destination = this.#lookUp(from, start.destination, machine.address);
    if (destination === undefined) return;
    // Linux sends with the address of the interface: for pods on this node, that of the bridge.
    const own = podNetworkOf(machine).has(destination) ? gatewayOf(machine) : machine.address;
    const source = destination.startsWith('127.') ? '127.0.0.1' : own;
    const packet: Packet = { ...start, source, destination };
    const title = pod === undefined ? `process on ${node}` : podName(pod);
    notes.hop(
      pod ?? node,
      node,
      title,
      { type: 'connects', address: destination, port: packet.destinationPort },
      packet,
      {
        assignedBy: 'the machines’ network',
      },
    );
    this.#atNode(machine, packet, pod, true);
  }

  /**
   * Simplified: the picture of a request shows the lookup as one hop, though its query passes the nodes like any other
   * packet.
   */
  #lookUp(from: PacketSender, to: string, source: string): string | undefined {
    if (isIpv4(to)) return to;
    const { notes } = this;
    const [, sender] = senderOf(from);
    const query: PacketRequest = { title: 'DNS query', from, to: CLUSTER_DNS, port: DNS_PORT, protocol: 'udp' };
    const { walk, delivery } = routePacket(this.#network, query, this.#rng);
    const server = delivery && nameServersOf(delivery.machine).get(delivery.packet.destination);
    const ends = { source, destination: `${CLUSTER_DNS}:${DNS_PORT}` };
    const all = (this.#request.names ?? [to]).map((name) =>
      askedName(name, walk, server && this.#forwarded(name, server.resolve(name))),
    );
    const last = all.findIndex(({ code, answers }) => code === 'timeout' || answers.length > 0);
    const queries = last < 0 ? all : all.slice(0, last + 1);
    const asked = queries.at(-1) ?? askedName(to, walk, undefined);
    notes.lookup = {
      asked: to,
      pod: from.kind === 'internet' ? undefined : from.pod,
      timeUs: this.#network.nowUs,
      queries,
    };
    if (server === undefined) {
      notes.say('coredns', 'DNS lookup', { type: 'unanswered', name: to }, ends);
      notes.end('dropped', { ...(walk.end ?? { type: 'lost' }), query: { name: to, sender } });
      return undefined;
    }
    const [first] = asked.code === 'NOERROR' ? asked.answers : [];
    if (first === undefined) {
      notes.say('coredns', 'DNS lookup', { type: 'unresolved', name: to, alias: asked.alias }, ends);
      notes.end('unroutable', { type: 'noAddress', name: to, alias: asked.alias });
      return undefined;
    }
    notes.say('coredns', 'DNS lookup', { type: 'resolved', name: to, address: first }, ends);
    return first;
  }

  /**
   * Simplified: with `names`, a name outside the cluster gets the internet's answer, whichever server the Corefile
   * forwards to.
   */
  #forwarded(name: string, own: DnsResponse): DnsResponse {
    const last = own.records.at(-1);
    const wanted = last?.type === 'CNAME' ? last.data.replace(/\.$/, '') : name;
    if (this.#request.names === undefined || last?.type === 'A' || !isOutsideName(wanted)) return own;
    if (this.#network.isOut?.('upstream DNS') === true) return { ...own, code: 'SERVFAIL' };
    const { code, records } = answerPublicName({ name: wanted, type: 'A' });
    return { code, records: [...own.records, ...records] };
  }

  /** `pod` is the sender if the packet starts on this node. `isOwn`: a process of the machine itself sends it. */
  #atNode(machine: Machine, packet: Packet, pod: string | undefined, isOwn = false): void {
    const { notes } = this;
    if (!this.#network.isUp(machine))
      return notes.end('unroutable', { type: 'nodeDown', node: machine.name, address: machine.address });
    if (this.#isLostOnTheWayTo(machine)) return;
    if (this.#passages.length >= MAX_NODES) return notes.end('dropped', { type: 'loop' });
    const passage = passNode({ network: this.#network, rng: this.#rng, notes }, machine, { ...packet, mark: 0 }, isOwn);
    this.#passages.push(passage);
    switch (passage.next) {
      case 'ended':
        return this.#back(passage, undefined);
      case 'delivered':
        return this.#deliver(machine, passage, pod);
      case 'other-node':
        return this.#atNode(passage.machine, passage.packet, undefined);
      case 'internet':
        return this.#outside(passage.machine, passage);
    }
  }

  /** Ends the walk if the link from the last machine drops the packet, or its reply. */
  #isLostOnTheWayTo(machine: Machine): boolean {
    const isFromOutside = this.#request.from.kind === 'internet';
    const from = this.#passages.at(-1)?.at ?? (isFromOutside ? this.#network.internet : undefined);
    const link = from && this.#network.link?.(from, machine);
    if (link === undefined) return false;
    const isLost = link.isCut || (link.loss > 0 && this.#rng.unit() >= (1 - link.loss) ** 2);
    if (isLost)
      this.notes.end('dropped', {
        type: 'link',
        from: from?.name ?? '',
        to: machine.name,
        isCut: link.isCut,
        loss: link.loss,
      });
    return isLost;
  }

  /** Routers and firewalls drop what no site of the simulated internet expects. */
  #outside(machine: Machine, passage: NodePassage): void {
    const { notes } = this;
    const { packet } = passage;
    const { protocol, destination, destinationPort } = packet;
    if (this.#isLostOnTheWayTo(machine)) return;
    if (destinationPort === DNS_PORT && this.#network.isOut?.('upstream DNS') === true)
      return notes.end('dropped', { type: 'upstreamDown', address: destination });
    const site = this.#network.isUp(machine) ? siteAt(destination) : undefined;
    if (site === undefined) return notes.end('dropped', { type: 'noSite', address: destination });
    if (!hasService(site, protocol, destinationPort))
      return notes.end('dropped', { type: 'siteClosed', site: site.name, protocol, port: destinationPort });
    const assignedBy = 'the simulated internet';
    this.delivery = { machine, packet };
    notes.name(destination, { type: 'site', name: site.name });
    notes.hop('internet', '', site.name, { type: 'answers', protocol, port: destinationPort }, packet, { assignedBy });
    notes.end('answered', { type: 'siteAnswered', site: site.name });
    this.#back(passage, site.name);
  }

  #deliver(machine: Machine, passage: NodePassage, sender: string | undefined): void {
    const { notes } = this;
    const { packet } = passage;
    const owner = podNetworkOf(machine).get(packet.destination);
    const key = owner?.split('/').slice(0, 2).join('/');
    const uid = owner?.split('/')[2];
    const place = key ?? machine.name;
    const title = key === undefined ? `process on ${machine.name}` : podName(key);
    const assignedBy = key === undefined ? 'the machines’ network' : `CNI on ${machine.name}`;
    if (key !== undefined) notes.name(packet.destination, podOwner(key, machine, packet.destination));
    const { destination: ip, destinationPort: port, protocol } = packet;
    const question = { ip, port, protocol, path: this.#request.path ?? '/', client: packet.source };
    if (port === DNS_PORT && nameServersOf(machine).has(ip) && this.#network.isOut?.('cluster DNS') === true)
      return notes.end('dropped', { type: 'coreDnsDown', pod: key, uid });
    const answer = this.#network.answers(machine, question);
    if (answer.kind === 'open') {
      this.delivery = { machine, packet };
      notes.hop(
        place,
        machine.name,
        title,
        { type: 'answers', uid, port, isItself: key !== undefined && key === sender },
        packet,
        {
          assignedBy,
        },
      );
      notes.end('answered', { type: 'answered', pod: key, uid, node: machine.name, page: headline(answer.page) });
    } else if (answer.kind === 'closed' || key === undefined) {
      notes.hop(place, machine.name, title, { type: 'closed', uid, port }, packet, { assignedBy });
      notes.end('refused', refusedBecause(machine, key, uid, packet));
    } else {
      notes.hop(place, machine.name, title, { type: 'noSandbox' }, packet, { assignedBy });
      return notes.end('dropped', { type: 'noSandbox', pod: key, uid, address: ip });
    }
    this.#back(passage, title);
  }

  /** Returns the reply or the refusal through every node that has tracked the connection, in reverse order. */
  #back(last: NodePassage, by: string | undefined): void {
    const { notes } = this;
    if (by === undefined && notes.outcome !== 'refused') return;
    let reply = reversed(last.next === 'ended' ? last.before : last.packet);
    for (const [index, passage] of this.#passages.toReversed().entries()) {
      const restored = reversed(passage.before);
      if (!isSameFlow(reply, restored)) {
        const act: HopAct = { type: 'restores', address: restored.source, port: restored.sourcePort };
        notes.hop(passage.at.name, passage.at.name, 'conntrack', act, restored, { direction: 'back' });
        reply = restored;
      }
      const earlier = this.#passages[this.#passages.length - 2 - index];
      if (earlier === undefined) continue;
      const act: HopAct = { type: 'returns', node: earlier.at.name, address: reply.destination };
      notes.hop(passage.at.name, passage.at.name, `route to ${earlier.at.name}`, act, reply, { direction: 'back' });
    }
    if (this.#balancer !== undefined) {
      reply = reversed(this.#balancer.before);
      const assignedBy = 'cloud-controller-manager';
      notes.hop('load balancer', '', 'Load balancer', { type: 'balancerReturns' }, reply, {
        direction: 'back',
        assignedBy,
      });
    }
    if (this.#isRouted)
      notes.hop('router', '', 'Router', { type: 'routerReturns', address: reply.destination }, reply, {
        direction: 'back',
      });
    const { from } = this.#request;
    const what = notes.outcome === 'answered' ? 'answer' : 'refusal';
    const act: HopAct = { type: 'arrives', what, address: reply.source, port: reply.sourcePort };
    const [place, title] = senderOf(from);
    notes.hop(place, this.#nodeOf(from), title, act, reply, { direction: 'back' });
  }

  #nodeOf(from: PacketRequest['from']): string {
    if (from.kind === 'node') return from.node;
    return from.kind === 'internet' ? '' : (this.#homeOf(from.pod)?.machine.name ?? '');
  }

  #machineAt(address: string): Machine | undefined {
    return this.#network.machines.find((machine) => machine.address === address);
  }

  #homeOf(pod: string): { readonly machine: Machine; readonly address: string } | undefined {
    for (const machine of this.#network.machines) {
      for (const [address, owner] of podNetworkOf(machine)) {
        if (owner === pod || owner.startsWith(`${pod}/`)) return { machine, address };
      }
    }
    return undefined;
  }
}

/** The place and the title of its hops. */
function senderOf(from: PacketSender): readonly [string, string] {
  if (from.kind === 'internet') return ['client', 'Client'];
  const { pod } = from;
  return pod === undefined
    ? [from.kind === 'node' ? from.node : '', `process on ${from.kind === 'node' ? from.node : ''}`]
    : [pod, podName(pod)];
}

/** The packet with source and destination swapped, as the other side sends it. */
function reversed({ protocol, source, sourcePort, destination, destinationPort }: Packet): Packet {
  return {
    protocol,
    source: destination,
    sourcePort: destinationPort,
    destination: source,
    destinationPort: sourcePort,
    mark: 0,
  };
}

function isSameFlow(a: Packet, b: Packet): boolean {
  return (
    a.source === b.source &&
    a.sourcePort === b.sourcePort &&
    a.destination === b.destination &&
    a.destinationPort === b.destinationPort
  );
}

function podName(key: string): string {
  return key.slice(key.indexOf('/') + 1);
}

function headline(page: string | undefined): string {
  const line = /<title>([^<]+)/i.exec(page ?? '')?.[1] ?? page?.split('\n')[0]?.trim() ?? '';
  return line.slice(0, 60);
}

function refusedBecause(
  machine: Machine,
  pod: string | undefined,
  uid: string | undefined,
  { destination, destinationPort, protocol }: Packet,
): WalkEnd {
  if (pod !== undefined && isLoopbackOnlyAt(machine, destination, destinationPort, protocol))
    return { type: 'loopback', pod, uid, port: destinationPort };
  if (pod !== undefined) return { type: 'podClosed', pod, uid, port: destinationPort };
  return {
    type: 'nodeClosed',
    node: machine.name,
    address: destination,
    port: destinationPort,
    hasRules: machine.kernel.has(NETFILTER_SLOT),
  };
}
