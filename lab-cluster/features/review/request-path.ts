// Sends the request of a missed goal in two clusters, and describes where it went in each.
import type { Cluster } from '../../cluster/cluster-types.ts';
import { packetAction } from '../../cluster/inputs/packet-action.ts';
import { RequestEnds } from '../../cluster/observe/requests/request-ends.ts';
import { upperFirst } from '../../base/text/phrases.ts';
import { type LoggedRequest, lossText } from '../../components/network/request-log.ts';
import { parseUrl } from '../../unix/http/url.ts';
import { type Check, checksIn, type Miss } from '../course/check.ts';
import { orderOf, type ReachCheck } from '../course/checks/reach.ts';
import type { RequestCheck } from '../exam/grading/request-check.ts';
import { requestSince } from '../exam/grading/sent-request.ts';
import type { Copy } from './copies.ts';
import { comparedStops, type Place, routePlace, servicePlace } from './request-stops.ts';
import type { RequestPair, RequestPath, Stop } from './review-types.ts';

interface Sent {
  readonly cluster: Cluster;
  readonly request: LoggedRequest;
  /** The request to the application: the same one, or the one that a proxy sent for it. */
  readonly last: LoggedRequest | undefined;
  readonly service: string | undefined;
  readonly client: string;
  readonly server: string;
}

const PACKET_US = 1_000_000;

/** Undefined unless the miss is about a request that both clusters can send, and that goes differently. */
export function requestPairOf(goal: Check, miss: Miss, own: Copy, solved: Copy): RequestPair | undefined {
  const isMissed = (each: Check): boolean => {
    const verdict = own.test(each);
    return verdict.miss?.about === miss.about && verdict.holds !== solved.test(each).holds;
  };
  const check = checksIn(goal).find((each) => ['request', 'reach'].includes(each.key) && isMissed(each));
  const [right, yours] = check === undefined ? [] : [send(check, solved), send(check, own)];
  if (check === undefined || right === undefined || yours === undefined) return undefined;
  const url = check.key === 'request' ? parseUrl((check.fields as RequestCheck).url) : undefined;
  const asked = { host: url?.host ?? '', path: url?.target ?? '' };
  const sides = (place: (sent: Sent, other: Sent) => Place | undefined) =>
    comparedStops(place(right, yours), place(yours, right));
  const routes = sides(({ cluster, request, service }, other) =>
    routePlace(cluster, request.choice?.route ?? other.request.choice?.route, { ...asked, service }),
  );
  const services = sides(({ cluster, service }, other) => servicePlace(cluster, service ?? other.service));
  const isServiceWrong =
    right.service === yours.service && services?.[1].settings.some(({ differs }) => differs) === true;
  const shown = routes === undefined || isServiceWrong ? services : undefined;
  const [wanted, actual] = [pathOf(right, routes?.[0], shown?.[0]), pathOf(yours, routes?.[1], shown?.[1])];
  if (wanted.result === actual.result && wanted.server === actual.server) return undefined;
  const host =
    url?.authority ?? `${yours.service?.split('/')[1] ?? (yours.server || right.server)}:${yours.request.port}`;
  return { client: yours.client, host, path: asked.path, wanted, yours: actual };
}

function send(check: Check, copy: Copy): Sent | undefined {
  const { cluster } = copy;
  const startUs = cluster.nowUs;
  if (check.key === 'reach') cluster.act(packetAction(orderOf(cluster, check.fields as ReachCheck)));
  else copy.test(check);
  cluster.runUntil(cluster.nowUs + PACKET_US);
  const request = requestSince(cluster, startUs);
  if (request === undefined) return undefined;
  const { from, choice, calls } = request;
  const ends = new RequestEnds(cluster.parts.store, undefined);
  const workloadOf = (pod = ''): string => (pod === '' ? '' : (ends.ownersOf(pod).at(-1)?.metadata.name ?? ''));
  const client = from.kind === 'internet' ? '' : from.kind === 'node' ? from.node : workloadOf(from.pod);
  // A connection that fails at a proxy has no choice, but it has not reached the application either.
  const isProxied =
    choice !== undefined || ['Ingress', 'Gateway'].includes((check.fields as Partial<RequestCheck>).via?.kind ?? '');
  const last = isProxied ? calls?.at(-1) : request;
  return {
    cluster,
    request,
    last,
    client,
    server: workloadOf(last?.pod),
    service: isProxied ? ends.backendOf(request) : ends.serviceOf(request),
  };
}

function pathOf(
  { request, last, service, server }: Sent,
  route: Stop | undefined,
  backend: Stop | undefined,
): RequestPath {
  const { result, outcome, choice, address } = request;
  const stops = [route, backend].filter((stop) => stop !== undefined);
  const isServed = last?.outcome === 'answered';
  const passed = [route && choice !== undefined, backend && service !== undefined && address !== ''].filter(
    Boolean,
  ).length;
  const proxy = route?.title.startsWith('HTTPRoute') === true ? 'the Gateway' : 'the controller';
  return {
    stops,
    server,
    reached: isServed ? stops.length + 1 : passed,
    result: upperFirst(result?.status || result?.failure || (outcome === 'answered' ? 'an answer' : outcome)),
    source: isServed ? 'from the pod' : result?.status ? `from ${proxy}` : '',
    verdict: lossText((last ?? request).loss),
  };
}
