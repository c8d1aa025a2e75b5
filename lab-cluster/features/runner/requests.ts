// Sends requests to an application, and follows their redirects as a browser does.
import type { Service } from '../../api/core/service/types.ts';
import { standInTexts } from '../../api/shared/object/stand-in.ts';
import type { Cluster } from '../../cluster/cluster-types.ts';
import { orderAction, type SentRequest } from '../../cluster/inputs/request-action.ts';
import { withTarget } from '../../cluster/observe/requests/order-target.ts';
import { CLUSTER_DOMAIN } from '../../components/network/dns.ts';
import type { PacketOrder } from '../../components/network/packet-walk-types.ts';
import { objectsBehind } from '../../manifests/application/links/objects-behind.ts';
import { headerOf } from '../../unix/http/message.ts';
import { parseUrl, resolveLocation, type Url } from '../../unix/http/url.ts';

export interface Answer {
  /** The request, and each one that a redirect has caused. */
  readonly sent: readonly [SentRequest, ...SentRequest[]];
  readonly last: SentRequest;
  /**
   * Set if the last answer is a redirect that was not followed. `outside`: the cluster doesn't serve that address.
   * `cluster-name`: the client is outside the cluster, and only pods can use that address.
   */
  readonly unfollowed?: { readonly reason: 'loop' | 'outside' | 'cluster-name'; readonly url: string };
  /** Another workload could get this request, but none of its repeats went there. */
  readonly hasMissedWorkload?: true;
}

const REDIRECTS: ReadonlySet<number> = new Set([301, 302, 303, 307, 308]);
const KEEPS_METHOD: ReadonlySet<number> = new Set([307, 308]);
/** Browsers give up after so many. */
const MAX_REDIRECTS = 20;
/** Longer than the timeouts of a request together. */
const MAX_WAIT_US = 60_000_000;

/** Sends all orders at once, and runs the cluster until each has its answer. */
export function answersTo<Key>(cluster: Cluster, orders: ReadonlyMap<Key, PacketOrder>): ReadonlyMap<Key, Answer> {
  const answers = new Map<Key, Answer>();
  for (let open = orders; open.size > 0;) {
    const following = new Map<Key, PacketOrder>();
    const results = sendAll(cluster, open);
    for (const [key, order] of open) {
      const last = results.get(key);
      if (last === undefined) continue;
      const earlier = answers.get(key)?.sent;
      const answer: Answer = { last, sent: earlier === undefined ? [last] : [...earlier, last] };
      const next = nextStep(cluster, order, answer);
      answers.set(key, next !== undefined && 'reason' in next ? { ...answer, unfollowed: next } : answer);
      if (next !== undefined && !('reason' in next)) following.set(key, next);
    }
    open = following;
  }
  return answers;
}

/** Sends one request for a caller that runs the cluster itself. It follows no redirect, but `nextStep` can. */
export function send(cluster: Cluster, order: PacketOrder, onAnswer: (sent: SentRequest) => void): void {
  cluster.act(orderAction(order), onAnswer);
}

function sendAll<Key>(cluster: Cluster, orders: ReadonlyMap<Key, PacketOrder>): ReadonlyMap<Key, SentRequest> {
  const results = new Map<Key, SentRequest>();
  for (const [key, order] of orders) send(cluster, order, (sent) => results.set(key, sent));
  const endUs = cluster.nowUs + MAX_WAIT_US;
  while (results.size < orders.size && (cluster.nextUs() ?? Infinity) < endUs) cluster.step();
  return results;
}

/** Undefined if the last answer is no redirect. Simplified: the client keeps no cookies. */
export function nextStep(
  cluster: Cluster,
  order: PacketOrder,
  { sent, last }: Answer,
): PacketOrder | Answer['unfollowed'] {
  const { status = 0, headers = [] } = last.response ?? {};
  const location = headerOf(headers, 'location');
  const from = parseUrl(last.url);
  if (!REDIRECTS.has(status) || location === undefined || from === undefined) return undefined;
  const url = resolveLocation(from, location);
  const to = parseUrl(url);
  const target = to && /^https?$/.test(to.scheme) ? targetOf(cluster, order, from, to) : undefined;
  if (to === undefined) return { reason: 'outside', url };
  if (target === undefined) return { reason: isDeadEnd(cluster, order, from, to) ? 'cluster-name' : 'outside', url };
  const keepsMethod = order.method === undefined || KEEPS_METHOD.has(status);
  // A form may send its visitor back to its own page.
  const isRepeated = sent.filter((each) => isSameUrl(parseUrl(each.url), to)).length > 1;
  if (isRepeated || sent.length > MAX_REDIRECTS) return { reason: 'loop', url };
  const {
    url: _url,
    host: _host,
    path: _path,
    port: _port,
    scheme: _scheme,
    method,
    body,
    headers: own,
    ...sender
  } = order;
  const { service: _service, entrance: _entrance, toPod: _pod, ...client } = sender;
  const form = keepsMethod && { ...(method && { method }), ...(body && { body }), ...(own && { headers: own }) };
  return { ...client, ...form, ...target, url };
}

/** Where the request for `to` enters the cluster. Undefined if the cluster doesn't serve it. */
function targetOf(cluster: Cluster, order: PacketOrder, from: Url, to: Url): PacketOrder | undefined {
  if (to.host !== from.host) {
    const { entrance } = withTarget(cluster.parts, {}, to);
    return entrance === undefined ? undefined : { entrance, port: to.port };
  }
  const { entrance, service, toPod, port } = withTarget(cluster.parts, order, from);
  const object = { ...(entrance && { entrance }), ...(service && { service }), ...(toPod && { toPod }) };
  if (to.port === from.port) return { ...object, ...(port && { port }) };
  if (entrance !== undefined && hasUnknownGateway(cluster, entrance)) return undefined;
  const spec = (cluster.objectAt(`services/${service}`) as Service | undefined)?.spec;
  const hasPort = spec?.ports?.some((each) => each.port === to.port) === true;
  // Something in front of an internal Service or a node port may serve other ports.
  return entrance !== undefined || hasPort || spec?.type === 'LoadBalancer' ? { ...object, port: to.port } : undefined;
}

/** Whether a client outside the cluster is sent to another host, which only pods can reach. */
function isDeadEnd(cluster: Cluster, order: PacketOrder, from: Url, to: Url): boolean {
  const isVisitor = order.fromPod === undefined && order.fromNode === undefined;
  return isVisitor && to.host !== from.host && isClusterName(cluster, to.host);
}

/** Whether only the cluster's DNS knows the host, or it is the cluster IP of a Service. */
function isClusterName({ parts }: Cluster, host: string): boolean {
  if (host.endsWith('.svc') || host.endsWith(`.svc.${CLUSTER_DOMAIN}`)) return true;
  const namesOf = ({ metadata: { name, namespace }, spec }: Service): readonly unknown[] => [
    name,
    `${name}.${namespace}`,
    spec.clusterIP,
  ];
  return parts.store.listAt<Service>('services').some((service) => namesOf(service).includes(host));
}

/** A stand-in lacks the other listeners of the user's Gateway. */
function hasUnknownGateway(cluster: Cluster, entrance: string): boolean {
  const route = cluster.objectAt(entrance);
  const behind = route === undefined ? [] : objectsBehind(route, cluster.parts.application.at());
  return behind.some((each) => each.kind === 'Gateway' && standInTexts(each).length > 0);
}

function isSameUrl(a: Url | undefined, b: Url): boolean {
  return a?.scheme === b.scheme && a.host === b.host && a.port === b.port && a.target === b.target;
}
