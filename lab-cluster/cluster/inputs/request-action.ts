// The input that sends a user's request to a Service, a pod, a route or a URL, and records all that it causes.
import { invariant } from '../../base/sim/invariant.ts';
import type { Context, Sim, Task } from '../../base/sim/sim.ts';
import { sendRecorded } from '../../components/network/packet-spans.ts';
import type { PacketOrder, PacketWalk } from '../../components/network/packet-walk-types.ts';
import type { RequestRecord } from '../../components/network/record/record-types.ts';
import { RequestWatch } from '../../components/network/request-watch.ts';
import { type Delivery, routePacket } from '../../components/network/walk.ts';
import { changedWalk } from '../../components/network/worded-walk.ts';
import { type ClientResponse, exchange } from '../../unix/http/client.ts';
import { headerOf, type Headers } from '../../unix/http/message.ts';
import { withoutLogin } from '../../unix/http/url.ts';
import { loadPrograms } from '../../unix/load-programs.ts';
import type { Connection } from '../../unix/network.ts';
import { withDeadline } from '../../unix/sockets/deadline.ts';
import { askForCertificate } from '../../unix/sockets/tls.ts';
import type { Action, ClusterParts } from '../cluster-types.ts';
import { senderOf } from '../observe/outside-ports.ts';
import { type OrderPlan, planOfOrder } from '../observe/requests/order-plan.ts';
import { schemeAt } from '../observe/service-scheme.ts';
import { clusterNetwork } from '../wiring/cluster-network.ts';
import { faultyReply } from './faulty-reply.ts';
import { openDelivered } from './visits.ts';

export const MAX_ORDER_COUNT = 10;
const TIMEOUT_MS = 10_000;
const DEFAULT_MAX_BYTES = 64 * 1024;

export interface SentRequest {
  readonly walk: PacketWalk;
  /** It begins with `tcp://` if the server does not speak HTTP. */
  readonly url: string;
  readonly record: RequestRecord;
  readonly response?: ClientResponse | undefined;
}

/**
 * An HTTP server gets a request, and another server a connection. Of several requests, the result is the last of the
 * worst.
 */
export function requestAction(order: PacketOrder): Action<SentRequest> {
  return orderAction({ ...order, asksServer: true });
}

export function orderAction(order: PacketOrder): Action<SentRequest> {
  const object = objectOf(order);
  return {
    type: 'action',
    title: `packet to ${order.service ?? order.toPod ?? object}`,
    verb: 'send',
    packet: order,
    object,
    run(parts, ctx, answer) {
      const first = prepare(parts, order);
      function* sendAll(): Task<void> {
        let sent = yield* send(parts, ctx, first);
        let shown = sent;
        for (let left = Math.min(order.count ?? 1, MAX_ORDER_COUNT) - 1; left > 0 && !hasHung(sent); left--) {
          sent = yield* send(parts, ctx, prepare(parts, order));
          if (severityOf(sent) >= severityOf(shown)) shown = sent;
        }
        if (shown !== sent) parts.packets.requests.records.moveToNewest(shown.record);
        answer(shown);
      }
      parts.kubectl.sim.spawn(sendAll());
    },
  };
}

function objectOf({ service, toPod, entrance, url }: PacketOrder): string {
  if (service !== undefined) return `services/${service}`;
  return entrance ?? (toPod === undefined && url !== undefined ? withoutLogin(url) : `pods/${toPod}`);
}

/** A sound server may lack the page, so a status from 400 to 499 must not hide another failure. */
function severityOf({ record }: SentRequest): number {
  const { result } = record.first.request;
  if (!result?.failure) return 0;
  return result.status.startsWith('4') ? 1 : 2;
}

/** Each further request would keep the user waiting as long. */
function hasHung({ record }: SentRequest): boolean {
  const { outcome, result } = record.first.request;
  return outcome === 'answered' && result?.failure === 'timed out';
}

interface Prepared extends ReturnType<typeof routePacket> {
  readonly plan: OrderPlan;
}

function prepare(parts: ClusterParts, order: PacketOrder): Prepared {
  const plan = planOfOrder(parts, order);
  const { planned } = plan;
  const network = { ...clusterNetwork(parts), skipsPolicies: order.skipsPolicies === true };
  return { plan, ...(planned.ok ? routePacket(network, planned.request, parts.kubectl.sim.rng) : planned) };
}

function* send(parts: ClusterParts, ctx: Context, { plan, walk, delivery }: Prepared): Task<SentRequest> {
  const { packets, kubectl } = parts;
  const { order, planned, detour } = plan;
  const { count = 1, asksServer = false, login, skipsPolicies: _skips, ...again } = order;
  const scheme =
    plan.scheme ??
    (delivery ? schemeAt(delivery.machine, delivery.packet.destination, delivery.packet.destinationPort) : 'http');
  const protocol = planned.ok ? planned.request.protocol : 'tcp';
  const asks = asksServer && scheme !== 'other' && protocol === 'tcp';
  const url = asks ? `${scheme}://${plan.authority}${plan.path}` : `${protocol}://${plan.authority}`;
  const faulty = asks ? undefined : faultyReply(delivery);
  const recorded = yield* sendRecorded(kubectl.sim, ctx, changedWalk(walk, { sent: again }));
  const watch = new RequestWatch(packets.requests, kubectl.sim.clock, {
    from: planned.ok ? planned.request.from : senderOf(parts, order),
    origin: login === undefined ? 'user' : 'assumed',
    service: plan.service,
    host: (delivery && walk.lookup?.queries.at(-1)?.name) ?? walk.lookup?.asked ?? '',
    asked: walk.lookup?.asked,
    protocol: protocol === 'udp' ? protocol : undefined,
    client: { kind: 'order', url, detour, batch: count > 1 ? ctx.span : undefined },
    isUnlogged: !planned.ok,
  });
  if (planned.ok) watch.sent(recorded, clusterNetwork(parts));
  else watch.unsent(recorded);
  const { record } = watch;
  invariant(record !== undefined, () => 'an order has no record');
  if (order.browser === 'resource') packets.requests.records.remove(record);
  const request = (connection: Connection): Task<ClientResponse | undefined> => ask(connection, { ...plan, scheme });
  const response = asks && delivery ? yield* converse(kubectl.sim, watch, delivery, request) : undefined;
  if (login && delivery)
    yield* converse(kubectl.sim, watch, delivery, (connection) => loadPrograms().logIn(connection, login));
  if (!asksServer) record.first.walk = changedWalk(recorded, { connection: record.connection });
  if (faulty !== undefined) {
    watch.end(faulty.failure);
    record.first.walk = changedWalk(record.first.walk, { reply: { result: 'failed', text: faulty.text } });
  }
  if (order.browser !== 'resource') packets.recorder?.(record.first.walk);
  return { walk: record.first.walk, url, record, response };
}

function* converse<T>(
  sim: Sim,
  watch: RequestWatch,
  delivery: Delivery,
  talk: (connection: Connection) => Task<T>,
): Task<T | undefined> {
  const timers = { after: (ms: number, act: () => void) => sim.clock.after(ms * 1000, false, act) };
  const { address = '', port = 0 } = watch.record?.first.request ?? {};
  const opened = yield* withDeadline(timers, TIMEOUT_MS, openDelivered(delivery, { address, port }, watch));
  if (opened?.ok !== true) return undefined;
  watch.observe(opened.value);
  const response = yield* withDeadline(timers, TIMEOUT_MS, talk(opened.value));
  opened.value.close();
  return response;
}

/** Simplified: it accepts every certificate. */
function* ask(connection: Connection, { scheme, authority, path, order }: OrderPlan): Task<ClientResponse | undefined> {
  const { method = 'GET', headers: own = [], body = '', maxBytes = DEFAULT_MAX_BYTES } = order;
  if (scheme === 'https' && (yield* askForCertificate(connection, authority.replace(/:\d+$/, ''))) === undefined)
    return undefined;
  const usual: Headers = [
    ['Host', authority],
    ['User-Agent', 'kubelab'],
    ['Connection', 'close'],
    ...(order.body === undefined ? [] : [['Content-Length', String(body.length)] as const]),
  ];
  const headers = [...usual.filter(([name]) => headerOf(own, name.toLowerCase()) === undefined), ...own];
  const reply = yield* exchange(connection, { method, target: path, headers, body }, maxBytes);
  return reply.ok ? reply.response : undefined;
}
