// The network of a pod as its programs use it: asks CoreDNS, and connects through kube-proxy's rules with servers in
// other pods and on the simulated internet.
import type { TrafficCauses } from './traffic-causes.ts';
import { isInRange } from '../../base/sim/address.ts';
import type { Context, Sim, Task } from '../../base/sim/sim.ts';
import { sleep } from '../../base/sim/task.ts';
import { toBytes } from '../../unix/bytes.ts';
import type {
  Connection,
  DnsReply,
  Listener,
  Network,
  NetworkLayout,
  Protocol,
  Purpose,
  RuleFormat,
  SocketFacts,
} from '../../unix/network.ts';
import type { Attempt, Bytes, Errno } from '../../unix/open-file.ts';
import { awaken, socketsAt } from '../../unix/sockets/machine-sockets.ts';
import type { NetworkNamespace } from '../../unix/sockets/network-namespace.ts';
import type { PacketWalk, PacketTarget } from './packet-walk-types.ts';
import { awaitingReply } from './client-reply.ts';
import { gatewayOf, podNetworkOf } from './cni.ts';
import { CLUSTER_DOMAIN } from './dns.ts';
import type { DnsQuery, DnsResponse } from './dns-records.ts';
import { kernelRules } from './kernel-rules.ts';
import { linkGate } from './link-gate.ts';
import { DNS_PORT, queryAddress } from './name-servers.ts';
import { sendQuietly, sendRecorded } from './packet-spans.ts';
import { mappedDestination } from './port-map.ts';
import { answeredPing } from './record/plain-walks.ts';
import { ProgramRecorder, type RecorderOptions } from './record/program-recorder.ts';
import type { RequestWatch } from './request-watch.ts';
import { ROUTER_ADDRESS } from './router.ts';
import { routePacket } from './walk.ts';
import type { ClusterNetwork, PacketSender } from './walk-types.ts';
import { machineLayout } from './machine-layout.ts';
import { askedName } from './dns-lookup.ts';
import { endingIn } from './walk-notes.ts';
import { targetText } from './walk-words.ts';
import { changedWalk } from './worded-walk.ts';

export interface PodNetworkOptions {
  /** A process of the pod's machine. */
  readonly sim: Sim;
  /** `namespace/name`. Absent for a process of the machine itself. */
  readonly pod?: string;
  /** The pod's address. With the host's network, that of the machine. */
  readonly address: string;
  /** What the cluster's machines and servers are now. */
  readonly cluster: () => ClusterNetwork;
  /** The step that causes the requests of the pod's own programs. */
  readonly cause: () => Context;
  /** The request of the user whose command runs now, for example in a shell. Undefined for the pod's own programs. */
  readonly client?: () => Context | undefined;
  /** For lessons: called with the first packet of each connection of a user's command. */
  readonly onClientPacket?: (walk: PacketWalk) => void;
  /** Absent for a service of the machine itself, whose probes and calls are no requests of a user or an application. */
  readonly recording?: Pick<RecorderOptions, 'requests' | 'current' | 'session' | 'report'>;
  readonly causes?: TrafficCauses;
  /** Adds the ports of the machine's services to the sockets that processes have opened. */
  readonly showSockets?: (opened: readonly SocketFacts[]) => readonly SocketFacts[];
}

const FIRST_NODE_PORT = 30_000;
const SERVICE_RANGE = '10.96.0.0/16';

/** How long Linux tries to connect, and how long a resolver waits for an answer. */
const CONNECT_MS = 127_000;
const DNS_MS = 5_000;
/** The time until Linux notices that no machine has an address. */
const ARP_MS = 3_070;

export class PodNetwork implements Network {
  readonly addresses: readonly Bytes[];
  readonly #options: PodNetworkOptions;
  /** The last name that was resolved, to say in the trace what an address means. */
  #resolved: { readonly address: Bytes; readonly name: Bytes; readonly asked?: Bytes } = { address: '', name: '' };
  #madeRecorder: ProgramRecorder | undefined;

  constructor(options: PodNetworkOptions) {
    this.#options = options;
    this.addresses = [options.address];
  }

  get sockets(): readonly SocketFacts[] {
    return this.#options.showSockets?.(this.#own.sockets) ?? this.#own.sockets;
  }

  get layout(): (() => NetworkLayout) | undefined {
    const { sim, address, cluster } = this.#options;
    return address === sim.machine.address ? () => machineLayout(sim.machine, cluster().machines) : undefined;
  }

  get #own(): NetworkNamespace {
    return socketsAt(this.#options.sim.machine, this.#options.address);
  }

  listen(...ports: number[]): Attempt<Listener> {
    return this.#own.listen(ports);
  }

  listenUdp(port: number): Attempt<Listener> {
    return this.#own.udp.listen([port]);
  }

  *lookUp(name: Bytes, type: Bytes, server: Bytes): Task<DnsReply> {
    const { sim } = this.#options;
    const cause = this.#cause;
    const causes = type === 'A' && this.#options.client?.() === undefined ? this.#options.causes : undefined;
    causes?.asks(name);
    const query: DnsQuery = { name, type, client: this.#options.address };
    const way = { title: 'DNS query', from: this.#sender, to: server, port: DNS_PORT, protocol: 'udp' } as const;
    const { walk, delivery } = routePacket(this.#options.cluster(), way, sim.rng);
    const address = delivery && queryAddress(delivery.packet.destination);
    const reply = address === undefined ? undefined : yield* sim.net.call<DnsResponse>(address, query, cause, DNS_MS);
    if (type !== 'AAAA') this.#recorder?.noteQuery(askedName(name, walk, reply?.ok ? reply.value : undefined));
    if (reply?.ok !== true) {
      if (delivery === undefined)
        yield* sendRecorded(
          sim,
          cause,
          changedWalk(walk, endingIn({ ...(walk.end ?? { type: 'lost' }), query: { name } })),
        );
      const isRefused = walk.outcome === 'refused' || reply?.fault === 'refused';
      if (!isRefused && reply?.fault !== 'timeout') yield* sleep(sim, DNS_MS, cause.background);
      return { code: 'timeout', records: [], isPortClosed: isRefused };
    }
    const found = reply.value.records.find((record) => record.type === 'A')?.data;
    if (found !== undefined) causes?.resolved(name);
    if (found !== undefined) this.#resolved = { address: found, name };
    return reply.value;
  }

  *connect(address: Bytes, port: number, protocol: Protocol = 'tcp', purpose: Purpose = {}): Task<Attempt<Connection>> {
    if (protocol === 'udp') return yield* this.#sendDatagrams(address, port, purpose);
    const { sim, client, pod, onClientPacket } = this.#options;
    const from = this.#sender;
    const isSteady = purpose.isSteady === true;
    const isClients = !isSteady && client?.() !== undefined;
    const cause = isSteady ? { span: 0, background: true } : this.#cause;
    const own = this.#own;
    const to = `${address}:${port}`;
    const isNodes = own.address === sim.machine.address;
    let refused: Attempt<Connection> | undefined;
    if (this.#staysInside(address, port, 'tcp') || address === '0.0.0.0') {
      const here = yield* awaken(sim.machine, own.address, port);
      const open = (request?: RequestWatch): Attempt<Connection> =>
        here.open(port, { from: `${address}:${own.nextPort()}`, to, namespace: own, request });
      // On a node, kube-proxy may send the port to a Service.
      if (!isNodes || port < FIRST_NODE_PORT) {
        const receiver = { machine: sim.machine, address: own.address, pod };
        return this.#recorder?.openLocal({ via: 'localhost', receiver, address, port }, purpose, open) ?? open();
      }
      const opened = open();
      if (opened.ok) return opened;
      refused = opened;
    }
    const target = this.#targetAt(address, port);
    const title = `Request to ${targetText(target)} from ${pod === undefined ? sim.machine.name : `pod ${pod}`}`;
    const route = (rng = sim.rng): ReturnType<typeof routePacket> =>
      routePacket(this.#options.cluster(), { title, target, from, to: address, port, protocol: 'tcp' }, rng);
    const watch = this.#watch(address, purpose);
    const send = (way: PacketWalk): Task<PacketWalk> =>
      isSteady ? sendQuietly(sim, way) : sendRecorded(sim, cause, way);
    if (!isClients) this.#options.causes?.asks(to);
    let { walk, delivery } = route();
    let sent = yield* send(walk);
    watch?.sent(sent, this.#options.cluster());
    if (isClients) onClientPacket?.(awaitingReply(sent));
    // Linux sends the first packet again, after 1 s, 2 s, 4 s and so on. So a connection succeeds once a policy allows
    // it, or once kube-proxy has written the rules of the Service.
    const retryRng =
      walk.outcome === 'unroutable' && mayGetThrough(walk, address) ? sim.child(`resent to ${to}`).rng : sim.rng;
    let waitedMs = 0;
    for (let waitMs = 1000; mayGetThrough(walk, address) && waitMs < CONNECT_MS / 2; waitMs *= 2) {
      yield* sleep(sim, waitMs, cause.background);
      waitedMs += waitMs;
      ({ walk, delivery } = route(retryRng));
      if (delivery === undefined) continue;
      sent = yield* send(walk);
      watch?.sent(sent, this.#options.cluster());
    }
    if (delivery === undefined && refused !== undefined) return refused;
    if (delivery === undefined) return { ok: false, error: yield* this.#failure(walk, address, waitedMs, cause) };
    const { machine, packet } = delivery;
    const server = yield* awaken(machine, packet.destination, packet.destinationPort);
    const gate =
      machine === sim.machine ? undefined : linkGate(sim, machine, this.#options.cluster(), cause.background);
    // The handshake passes the link twice.
    for (let way = 0; way < 2; way++) yield* gate?.() ?? [];
    const opened = server.open(packet.destinationPort, {
      from: `${packet.source}:${packet.sourcePort}`,
      to,
      namespace: own,
      request: watch,
    });
    if (opened.ok) this.#options.causes?.connected(to, machine, packet.destination, cause.span);
    if (opened.ok) opened.value.gate = gate;
    else watch?.unaccepted();
    if (opened.ok) watch?.observe(opened.value);
    return opened;
  }

  /** Whether the address is the sender's own. On a node, a host port still leads to a pod. */
  #staysInside(destination: Bytes, destinationPort: number, protocol: Protocol): boolean {
    const { sim, address } = this.#options;
    if (!destination.startsWith('127.') && destination !== address) return false;
    return (
      address !== sim.machine.address ||
      mappedDestination(sim.machine, { destination, destinationPort, protocol }) === undefined
    );
  }

  onResolved(asked: Bytes, address: Bytes): void {
    this.#recorder?.noteResolved(asked);
    if (this.#resolved.address === address) this.#resolved = { ...this.#resolved, asked };
  }

  onUnresolved(host: Bytes, why: 'unknown' | 'try-again', purpose: Purpose): void {
    this.#recorder?.noteUnresolved(host, why, purpose);
  }

  #watch(address: Bytes, purpose: Purpose, protocol?: 'udp'): RequestWatch | undefined {
    const host = this.#hostOf(address);
    const asked = host === this.#resolved.name ? this.#resolved.asked : undefined;
    const recorder = this.#recorder;
    return recorder?.watch(purpose, { host, asked, protocol, lookup: recorder.takeLookup(address) });
  }

  /** Most containers never send a request. */
  get #recorder(): ProgramRecorder | undefined {
    const { recording, sim, cluster } = this.#options;
    return (this.#madeRecorder ??=
      recording && new ProgramRecorder({ ...recording, clock: sim.clock, from: this.#sender, cluster }));
  }

  #hostOf(address: Bytes): Bytes {
    return this.#resolved.address === address ? this.#resolved.name : '';
  }

  /**
   * The first datagram decides the way of all others, as connection tracking does. Simplified: DNS servers answer only
   * `lookUp`.
   */
  *#sendDatagrams(address: Bytes, port: number, { served }: Purpose): Task<Attempt<Connection>> {
    const { sim, client, pod, onClientPacket } = this.#options;
    const own = this.#own.udp;
    const to = `${address}:${port}`;
    if (this.#staysInside(address, port, 'udp'))
      return own.open(port, { from: `${address}:${own.nextPort()}`, to, namespace: own });
    const isClients = client?.() !== undefined;
    const target = { ...this.#targetAt(address, port), isDatagram: true } as const;
    const title = `Datagram to ${targetText(target)} from pod ${pod}`;
    const { walk, delivery } = routePacket(
      this.#options.cluster(),
      { title, target, from: this.#sender, to: address, port, protocol: 'udp' },
      sim.rng,
    );
    const sent = yield* sendRecorded(sim, this.#cause, walk);
    const watch =
      port === DNS_PORT
        ? this.#recorder?.watch({}, { protocol: 'udp', isUnlogged: true })
        : this.#watch(address, { served }, 'udp');
    watch?.sent(sent, this.#options.cluster());
    if (isClients) onClientPacket?.(sent);
    if (walk.outcome === 'refused') return { ok: false, error: 'ECONNREFUSED' };
    if (delivery === undefined) return { ok: false, error: 'ETIMEDOUT' };
    const { destination, destinationPort, source, sourcePort } = delivery.packet;
    const opened = socketsAt(delivery.machine, destination).udp.open(destinationPort, {
      from: `${source}:${sourcePort}`,
      to,
      namespace: own,
    });
    return opened.ok || destinationPort !== DNS_PORT ? opened : { ok: false, error: 'ETIMEDOUT' };
  }

  /** Simplified: like the addresses of Services, load balancers answer no ICMP. */
  route(address: Bytes): readonly Bytes[] | 'silent' | 'unreachable' {
    const { sim } = this.#options;
    if (address.startsWith('127.') || address === this.#options.address) return [address];
    const cluster = this.#options.cluster();
    const { walk } = routePacket(
      cluster,
      { title: 'ping', from: this.#sender, to: address, port: 0, protocol: 'icmp' },
      sim.rng,
    );
    const home = cluster.machines.find(
      (machine) => machine.address === address || podNetworkOf(machine).has(address) || gatewayOf(machine) === address,
    );
    const hasNoWay = home !== undefined && walk.outcome === 'unroutable';
    this.#recorder?.notePing(address, home === undefined ? walk : answeredPing(walk));
    if (walk.outcome === 'answered') return [gatewayOf(sim.machine), ROUTER_ADDRESS, address];
    if (home === undefined || walk.outcome === 'dropped' || hasNoWay) return 'silent';
    if (address === gatewayOf(sim.machine)) return [address];
    const between = home === sim.machine || home.address === address ? [] : [home.address];
    return [gatewayOf(sim.machine), ...between, address];
  }

  /** Pods have no rules in their own network. Those of the node are visible only in its network. */
  rules(format: RuleFormat): Bytes {
    const { sim, address } = this.#options;
    return address === sim.machine.address ? toBytes(kernelRules(sim.machine, format)) : '';
  }

  get #sender(): PacketSender {
    const { sim, pod, address } = this.#options;
    if (pod === undefined) return { kind: 'node', node: sim.machine.name };
    return address === sim.machine.address ? { kind: 'node', node: sim.machine.name, pod } : { kind: 'pod', pod };
  }

  /** Valid until the program waits. */
  get #cause(): Context {
    return this.#options.client?.() ?? this.#options.cause();
  }

  #targetAt(address: Bytes, port: number): PacketTarget {
    const [service, namespace, ...rest] = this.#hostOf(address).split('.');
    return rest.join('.') === `svc.${CLUSTER_DOMAIN}`
      ? { kind: 'Service', name: `${namespace}/${service}` }
      : { kind: 'host', name: `${address}:${port}` };
  }

  /** Waits as long as Linux until it reports the error. */
  *#failure(walk: PacketWalk, address: Bytes, waitedMs: number, { background }: Context): Task<Errno> {
    if (walk.outcome === 'refused') return 'ECONNREFUSED';
    const isAbsent = walk.outcome === 'unroutable' && !isInRange(address, SERVICE_RANGE);
    yield* sleep(this.#options.sim, isAbsent ? ARP_MS : CONNECT_MS - waitedMs, background);
    return isAbsent ? 'EHOSTUNREACH' : 'ETIMEDOUT';
  }
}

/**
 * Whether sending the packet again can help: after a drop, or if no rule of kube-proxy has matched the address of a
 * Service. A packet that was sent on to a pod keeps that pod, even if it is gone.
 */
function mayGetThrough({ outcome, hops }: PacketWalk, address: Bytes): boolean {
  if (outcome !== 'unroutable') return outcome === 'dropped';
  return isInRange(address, SERVICE_RANGE) && hops.every(({ destination }) => destination.startsWith(`${address}:`));
}
