// Connects programs on the user's computer with Services. They are clients outside the cluster: their packets pass the load balancer or a
// node port, then kube-proxy's rules.
import type { ApiResponse } from '../api/shared/requests/request.ts';
import { CONNECTION_STREAM } from '../api/shared/requests/session.ts';
import { sendRecorded } from '../network/packet-spans.ts';
import { type Delivery, routePacket } from '../network/walk.ts';
import { joinStreams } from '../node/runtime/pod-ports.ts';
import { type SessionExchange, SessionStreams } from '../node/runtime/session-streams.ts';
import type { Context, Sim, Stream, Task } from '../sim/sim.ts';
import type { Connection } from '../unix/network.ts';
import type { Attempt } from '../unix/open-file.ts';
import { awaken } from '../unix/sockets/machine-sockets.ts';
import { clusterNetwork, type NetworkSources, reportPacket } from './cluster-network.ts';
import { openSessionAt } from './kubectl-process.ts';
import type { SessionHandlers } from './session-handlers.ts';

/** Where a program connects to. */
export interface Visit {
  /** `namespace/name` */
  readonly service: string;
  /** The port of the Service. */
  readonly port: number;
  /** The address that clients outside the cluster use, and its port: those of the load balancer, or of a node. */
  readonly to: { readonly address: string; readonly port: number };
}

const ADDRESS = 'laptop:services';

/** For the list of waiting inputs. */
export function describeVisit({ service }: Visit): string {
  return `a request to Service ${service} from A program on this computer`;
}

export function openVisit(sim: Sim, ctx: Context, visit: Visit, handlers: SessionHandlers): Stream {
  return openSessionAt(sim, ADDRESS, { request: visit, ctx }, handlers);
}

/** `sim`: a process of the user's machine. */
export function serveVisits(sim: Sim, sources: NetworkSources): void {
  const browser = sim.child('browser');
  browser.net.listen(ADDRESS, (exchange) => browser.spawn(connect(browser, sources, exchange as SessionExchange)));
}

function* connect(sim: Sim, sources: NetworkSources, exchange: SessionExchange): Task<void> {
  const { service, port, to } = exchange.request as Visit;
  const title = `Request to Service ${service} from this computer`;
  const request = { title, from: { kind: 'internet' }, to: to.address, port: to.port, protocol: 'tcp' } as const;
  const { walk, delivery } = routePacket(clusterNetwork(sources), request, sim.rng);
  const sent = yield* sendRecorded(sim, exchange.ctx, { ...walk, sent: { service, port } });
  reportPacket(sources.packets, sent);
  const opened = delivery && (yield* openDelivered(delivery, to));
  if (opened?.ok !== true) {
    const raw = { contentType: 'text/plain', text: walk.verdict };
    exchange.reply({ code: 502, body: undefined, raw } satisfies ApiResponse, exchange.ctx);
    return exchange.end(exchange.ctx);
  }
  exchange.reply({ code: 101, body: undefined } satisfies ApiResponse, exchange.ctx);
  const session = new SessionStreams(exchange);
  const stream = session.stream(CONNECTION_STREAM);
  session.listen();
  yield* joinStreams(sim, opened.value, stream);
  session.send({ type: 'end', stream: CONNECTION_STREAM });
  session.end();
}

function* openDelivered({ machine, packet }: Delivery, { address, port }: Visit['to']): Task<Attempt<Connection>> {
  const server = yield* awaken(machine, packet.destination, packet.destinationPort);
  return server.open(packet.destinationPort, { from: `${packet.source}:${packet.sourcePort}`, to: `${address}:${port}` });
}
