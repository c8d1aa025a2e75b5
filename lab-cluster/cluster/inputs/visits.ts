// Connects programs on the user's computer with Services. They are clients outside the cluster: their packets pass the
// load balancer or a node port, then kube-proxy's rules.
import type { Service } from '../../api/core/service/types.ts';
import { keyOf } from '../../api/shared/object/object.ts';
import type { ApiResponse } from '../../api/shared/requests/request.ts';
import { CONNECTION_STREAM } from '../../api/shared/requests/session.ts';
import { awaitingReply } from '../../components/network/client-reply.ts';
import { siteAt } from '../../components/network/internet/sites.ts';
import { sendRecorded } from '../../components/network/packet-spans.ts';
import type { PacketTarget } from '../../components/network/packet-walk-types.ts';
import { RequestWatch } from '../../components/network/request-watch.ts';
import { type Delivery, routePacket } from '../../components/network/walk.ts';
import { joinStreams } from '../../components/node/runtime/pod-ports.ts';
import { type SessionExchange, SessionStreams } from '../../components/node/runtime/session-streams.ts';
import type { Context, Sim, Stream, Task } from '../../base/sim/sim.ts';
import type { Connection } from '../../unix/network.ts';
import type { Attempt } from '../../unix/open-file.ts';
import { awaken } from '../../unix/sockets/machine-sockets.ts';
import { clusterNetwork, type NetworkSources } from '../wiring/cluster-network.ts';
import { openSessionAt } from './kubectl-process.ts';
import type { StoreObserver } from '../observe/observe-store.ts';
import type { SessionHandlers } from './session-handlers.ts';
import { targetText } from '../../components/network/walk-words.ts';
import { changedWalk } from '../../components/network/worded-walk.ts';

/** Where a program connects to. */
export interface Visit {
  /** `namespace/name` */
  readonly service: string;
  /** The port of the Service. */
  readonly port: number;
  /**
   * The address that clients outside the cluster use, and its port: those of the load balancer, or of a node.
   * `via`: the node that the computer has a route through. `from`: the name of a node that connects in the computer's
   * place.
   */
  readonly to: { readonly address: string; readonly port: number; readonly via?: string; readonly from?: string };
}

/** A program in the simulated shell knows only the address. */
export type AnyVisit = Visit | Pick<Visit, 'to'>;

/** The code of the answer if a machine refused the connection, and if the packets got lost. */
export const VISIT_REFUSED = 502;
const VISIT_LOST = 504;

const ADDRESS = 'laptop:services';

/** For the list of waiting inputs. */
export function describeVisit(visit: AnyVisit): string {
  return `a request to ${targetText(targetOf(visit))} from A program on this computer`;
}

/** The `object` of its input in the trace. */
export function objectOfVisit(visit: AnyVisit): string {
  return 'service' in visit ? `services/${visit.service}` : targetOf(visit).name;
}

/** Adds the Service that has this address or node port, if there is one. */
export function withService(store: StoreObserver, visit: AnyVisit): AnyVisit {
  if ('service' in visit) return visit;
  const { to } = visit;
  for (const service of store.listAt<Service>('services')) {
    const { clusterIP, externalIPs = [], ports = [] } = service.spec;
    const addresses = [clusterIP, ...externalIPs, ...(service.status?.loadBalancer?.ingress ?? []).map(({ ip }) => ip)];
    const found = ports.find(({ port, nodePort }) => (addresses.includes(to.address) ? port : nodePort) === to.port);
    if (found !== undefined) return { service: keyOf(service), port: found.port, to };
  }
  return visit;
}

function targetOf(visit: AnyVisit): PacketTarget {
  return 'service' in visit
    ? { kind: 'Service', name: visit.service }
    : { kind: 'host', name: `${visit.to.address}:${visit.to.port}` };
}

export function openVisit(sim: Sim, ctx: Context, visit: AnyVisit, handlers: SessionHandlers): Stream {
  return openSessionAt(sim, ADDRESS, { request: visit, ctx }, handlers);
}

/** `sim`: a process of the user's machine. */
export function serveVisits(sim: Sim, sources: NetworkSources): void {
  const browser = sim.child('browser');
  browser.net.listen(ADDRESS, (exchange) => browser.spawn(connect(browser, sources, exchange as SessionExchange)));
}

function* connect(sim: Sim, sources: NetworkSources, exchange: SessionExchange): Task<void> {
  const visit = exchange.request as AnyVisit;
  const { to } = visit;
  if (siteAt(to.address) !== undefined) return yield* visitSite(sim, sources, exchange, to);
  const target = targetOf(visit);
  const title = `Request to ${targetText(target)} from ${to.from ?? 'this computer'}`;
  const from = to.from === undefined ? ({ kind: 'internet' } as const) : ({ kind: 'node', node: to.from } as const);
  const request = { title, target, from, to: to.address, via: to.via, port: to.port, protocol: 'tcp' } as const;
  const network = clusterNetwork(sources);
  const { walk, delivery } = routePacket(network, request, sim.rng);
  const sent = yield* sendRecorded(
    sim,
    exchange.ctx,
    'service' in visit ? changedWalk(walk, { sent: { service: visit.service, port: visit.port } }) : walk,
  );
  const { packets } = sources;
  const watch = new RequestWatch(packets.requests, sim.clock, {
    from,
    origin: 'user',
    service: sent.sent?.service,
    client: { kind: 'computer', hasTunnel: to.via !== undefined },
    report: (reported) => packets.listener?.(reported),
  });
  watch.sent(sent, network);
  packets.recorder?.(awaitingReply(sent));
  const opened = delivery && (yield* openDelivered(delivery, to, watch));
  if (opened?.ok !== true) {
    const raw = { contentType: 'text/plain', text: walk.verdict };
    const code = delivery !== undefined || walk.outcome === 'refused' ? VISIT_REFUSED : VISIT_LOST;
    exchange.reply({ code, body: undefined, raw } satisfies ApiResponse, exchange.ctx);
    return exchange.end(exchange.ctx);
  }
  watch.observe(opened.value);
  yield* converse(sim, exchange, opened.value);
}

/** The computer reaches the sites of the simulated internet without passing the cluster. */
function* visitSite(
  sim: Sim,
  { machines }: NetworkSources,
  exchange: SessionExchange,
  { address, port }: Visit['to'],
): Task<void> {
  const site = yield* awaken(machines.internet, address, port);
  const opened = site.open(port, { from: `${machines.laptop.address}:${site.nextPort()}`, to: `${address}:${port}` });
  if (opened.ok) return yield* converse(sim, exchange, opened.value);
  exchange.reply({ code: VISIT_REFUSED, body: undefined } satisfies ApiResponse, exchange.ctx);
  exchange.end(exchange.ctx);
}

function* converse(sim: Sim, exchange: SessionExchange, connection: Connection): Task<void> {
  exchange.reply({ code: 101, body: undefined } satisfies ApiResponse, exchange.ctx);
  const session = new SessionStreams(exchange);
  const stream = session.stream(CONNECTION_STREAM);
  session.listen();
  yield* joinStreams(sim, connection, stream);
  session.send({ type: 'end', stream: CONNECTION_STREAM });
  session.end();
}

export function* openDelivered(
  { machine, packet }: Delivery,
  { address, port }: Visit['to'],
  request: RequestWatch,
): Task<Attempt<Connection>> {
  const server = yield* awaken(machine, packet.destination, packet.destinationPort);
  const opened = server.open(packet.destinationPort, {
    from: `${packet.source}:${packet.sourcePort}`,
    to: `${address}:${port}`,
    request,
  });
  if (!opened.ok) request.unaccepted();
  return opened;
}
