// Turns the record of a request into what screens and commands display: its path through every tier, and its steps.
import { findKind } from '../../api/registry.ts';
import { keyOf } from '../../api/shared/object/object.ts';
import type { PacketOrder, PacketWalk } from '../../components/network/packet-walk-types.ts';
import type { RequestRecord } from '../../components/network/record/record-types.ts';
import type { LoggedRequest } from '../../components/network/request-log.ts';
import type { RequestFailure } from '../../explain/judge/request/judge-request.ts';
import { packetFlow } from '../../explain/request-flow/packet/packet-flow.ts';
import { imageWithAssumedPage } from '../../explain/request-flow/path/assumed-page.ts';
import { type CallFacts, callFacts } from '../../explain/request-flow/path/call-facts.ts';
import type { RequestFacts } from '../../explain/request-flow/path/request-path.ts';
import { repeatsOf } from '../../explain/request-flow/path/tallies.ts';
import { assumedTexts } from '../../explain/view-model/verdict-rows.ts';
import type { Cluster } from '../cluster-types.ts';
import { flowSource } from './flow-source.ts';
import { shownTitle, withHiddenNames } from './requests/hidden-names.ts';
import { pathSource } from './requests/path-source.ts';
import { inputOfRecord, rootOfRecord } from './requests/record-root.ts';
import { RequestEnds, ROUTE_PLURALS } from './requests/request-ends.ts';
import { disclosureOf, type WalkDetails } from './secrecy.ts';

const MAX_PODS = 10;
const MAX_ACTIONS = 400;

/** A packet walk as the cluster view gets it. */
export interface CompleteWalk extends PacketWalk, WalkDetails {}

/** Of several requests on the walk's connection, it shows the newest. */
export function completeWalk(cluster: Cluster, walk: PacketWalk): CompleteWalk {
  const isIts = ({ connection, first }: RequestRecord): boolean =>
    walk.connection === undefined ? first.walk.span === walk.span : connection === walk.connection;
  const record = cluster.parts.packets.requests.records.ofUsers.find(isIts);
  return record === undefined ? walk : shownRecord(cluster, record);
}

/** The request of steady traffic that has failed at this very instant. */
export function justLostWalk(cluster: Cluster): CompleteWalk | undefined {
  const { lastFailed } = cluster.parts.packets.requests.records;
  return lastFailed?.first.request.result?.endUs === cluster.nowUs ? shownRecord(cluster, lastFailed) : undefined;
}

/**
 * The user's request that began at this instant. Of several, the one that ended at `endUs`, or else one that got no
 * answer.
 */
export function walkBegunAt(cluster: Cluster, startUs: number, endUs?: number): CompleteWalk | undefined {
  const begun = cluster.parts.packets.requests.records.ofUsers.filter(({ first }) => first.request.startUs === startUs);
  const ended = begun.find(({ first }) => endUs !== undefined && first.request.result?.endUs === endUs);
  const record = ended ?? begun.find(({ first }) => first.request.outcome !== 'answered') ?? begun[0];
  return record && shownRecord(cluster, record);
}

/**
 * The request with these times, if its record is still kept. Steady traffic keeps only the first and the newest of
 * equal failures.
 */
export function keptWalk(cluster: Cluster, startUs: number, endUs: number): CompleteWalk | undefined {
  const { ofUsers, failed, newestFailed } = cluster.parts.packets.requests.records;
  const isIt = ({ first: { request } }: RequestRecord): boolean =>
    request.startUs === startUs && request.result?.endUs === endUs;
  const record = [...ofUsers, ...failed, ...newestFailed].find(isIt);
  return record && shownRecord(cluster, record);
}

/** The request with this span whose steps begin at `startUs`. The requests of one connection may share a span. */
export function walkOfFlow(cluster: Cluster, span: number, startUs: number): CompleteWalk | undefined {
  const { ofUsers, failed, newestFailed } = cluster.parts.packets.requests.records;
  for (const record of [...ofUsers, ...failed, ...newestFailed]) {
    const walk = record.first.walk.span === span ? shownRecord(cluster, record) : undefined;
    if (walk?.flow?.startUs === startUs) return walk;
  }
  return undefined;
}

/** The newest failure of steady traffic whose way has this Service, route, workload or pod. */
export function failedWalk(cluster: Cluster, object: string | undefined): CompleteWalk | undefined {
  const { packets, store } = cluster.parts;
  const isOnItsWay = ({ first: { request } }: RequestRecord): boolean =>
    object === undefined || objectsOn(request, new RequestEnds(store, request.startUs)).includes(object);
  const record = packets.requests.records.newestFailed.find(isOnItsWay);
  return record && shownRecord(cluster, record);
}

export function shownRecord(cluster: Cluster, record: RequestRecord): CompleteWalk {
  const { parts } = cluster;
  const { request, walk } = record.first;
  const isUnchanged = parts.store.revisionAt(request.startUs) === parts.store.revision;
  const source = cluster.whySource(isUnchanged ? undefined : request.startUs);
  const calls = callFacts(pathSource(cluster, request.startUs), withHiddenNames(source, record.first));
  const disclosure = disclosureOf(cluster);
  const failure = disclosure.requestFailure(cluster, request, source);
  const assumed = assumptionsOf(cluster, calls);
  const repeats = repeatsSinceChange(cluster, record);
  const flow = packetFlow(
    { record, calls: withOneRound(calls, failure), repeats, failure, shownCall: disclosure.call },
    rootOfRecord(parts, record),
    assumed?.texts[0],
  );
  const sent = (flow.path?.again as PacketOrder | undefined) ?? walk.sent;
  return {
    ...walk,
    title: shownTitle(parts.store, record.first) || (flow.path?.title ?? ''),
    ...(sent && { sent }),
    ...(assumed && { assumed }),
    ...disclosure.walk(flow),
  };
}

/** Any other action of the user may have changed the answer: an edit, a fault, or a command in a pod. */
function repeatsSinceChange(cluster: Cluster, record: RequestRecord): readonly RequestRecord[] {
  const repeats = repeatsOf(record, cluster.parts.packets.requests.records.ofUsers);
  if (repeats.length < 2 || record.client.batch !== undefined) return repeats;
  const senders = new Set(repeats.map((each) => inputOfRecord(cluster.parts, each)));
  const change = cluster
    .episodes(MAX_ACTIONS)
    .find(({ root, startUs }) => startUs < record.first.request.startUs && !senders.has(root));
  return change === undefined ? repeats : repeats.filter(({ first }) => first.request.startUs > change.startUs);
}

/** Each further round of a loop looks the same. */
function withOneRound(calls: RequestFacts['calls'], failure: RequestFailure | undefined): RequestFacts['calls'] {
  if (failure?.cause.type !== 'proxy-loop') return calls;
  const closing = calls.findIndex(({ request }) => request === failure.call);
  return closing < 0 ? calls : [calls[0], ...calls.slice(1, closing + 1)];
}

function assumptionsOf(cluster: Cluster, calls: readonly CallFacts[]): PacketWalk['assumed'] {
  const served = calls.filter(({ request }) => request.outcome === 'answered' && request.protocol !== 'icmp');
  const ofPods = [...new Set(served.flatMap(({ receiver }) => receiver ?? []))].slice(0, MAX_PODS).map((pod) => {
    const why = flowSource(cluster).why(`pods/${keyOf(pod)}`, cluster.nowUs);
    return assumedTexts(cluster.parts.application.at().assumptionsOf(pod), why);
  });
  const images = served.flatMap((call) => imageWithAssumedPage(call) ?? []);
  const ofPages = images.map(
    (image) =>
      `the simulated ${image} answers every path. The real one may redirect, ask for a login or lack the page.`,
  );
  const texts = [...new Set([...ofPages, ...ofPods.flatMap((each) => each.texts)])];
  return texts.length === 0 ? undefined : { texts, next: ofPods.find(({ next }) => next !== '')?.next ?? '' };
}

function objectsOn(request: LoggedRequest, ends: RequestEnds): readonly string[] {
  const { choice: { route } = {}, from, pod, calls = [] } = request;
  const pods = [pod, from.kind === 'pod' ? from.pod : ''].filter(Boolean);
  return [
    ...[ends.serviceOf(request), ends.backendOf(request)].map((service) => `services/${service}`),
    ...(route ? [`${ROUTE_PLURALS[route.kind]}/${route.key}`] : []),
    ...pods.flatMap((each) => ends.ownersOf(each)).map((owner) => `${findKind(owner.kind)?.plural}/${keyOf(owner)}`),
    ...calls.flatMap((call) => objectsOn(call, ends)),
  ];
}
