// Derives the path of a request from its record, with the objects as they were at its time.
import { controllerIn } from '../../../api/networking/ingress/controllers.ts';
import type { RecordedCall, RequestRecord } from '../../../components/network/record/record-types.ts';
import type { LoggedRequest } from '../../../components/network/request-log.ts';
import type { Call, CallAnswer, RequestPath } from '../../../pictures/request/request-types.ts';
import type { RequestFailure } from '../../judge/request/judge-request.ts';
import { nameOf } from '../wording.ts';
import { imageWithAssumedPage } from './assumed-page.ts';
import { type CallFacts, withoutSecrets } from './call-facts.ts';
import { candidatesOf } from './candidates.ts';
import { clientOf, commandEnd, orderAgain } from './path-client.ts';
import { lookupOf } from './path-lookup.ts';
import { rivalBackends, routeOf } from './path-route.ts';
import { gateOf } from './policy-gates.ts';
import { crossingOf, entryOf, hostOf, packetOf, portOf, serviceOf } from './stations.ts';
import { countRepeats, withTallies } from './tallies.ts';

export interface RequestFacts {
  readonly record: RequestRecord;
  readonly calls: readonly [CallFacts, ...CallFacts[]];
  /** With the record itself. */
  readonly repeats: readonly RequestRecord[];
  readonly failure: RequestFailure | undefined;
  /** Each call passes it before the path and its steps are derived. */
  readonly shownCall: (call: Call) => Call;
}

export function requestPath(facts: RequestFacts): RequestPath {
  const { record, repeats, failure, shownCall } = facts;
  const [first, ...later] = facts.calls;
  const derived = (call: CallFacts): Call => withTallies(shownCall(callOf(call, facts)), call, repeats);
  const calls = [derived(first), ...later.map(derived)] as const;
  const client = clientOf(record.client, first);
  const touched = new Set(
    [client.node, ...calls.flatMap(nodesOf)].filter((node) => node !== undefined && node !== '') as string[],
  );
  const listed = first.source.nodes
    .filter(({ name, isWorker }) => isWorker || touched.has(name))
    .map(({ name }) => name);
  return {
    title: `${actionOf(record)} ${targetName(calls[0])}`,
    atUs: first.request.startUs,
    client,
    nodes: [...new Set([...listed, ...touched])],
    calls,
    omittedCalls: record.callCount - countCalls(record.first),
    repeats: countRepeats(repeats),
    again: orderAgain(record.client, first),
    ...(failure && { failure: placed(failure, facts.calls) }),
  };
}

export function actionOf({ client, first: { request } }: RequestRecord): 'Request to' | 'Ping to' | 'Lookup of' {
  if (request.protocol === 'icmp') return 'Ping to';
  return client.onlyLooksUp === true ? 'Lookup of' : 'Request to';
}

export function targetName({ route, name }: Call): string {
  return route?.object === undefined ? name : nameOf(route.object);
}

export function hasFailed({ kind }: CallAnswer): boolean {
  return kind === 'error' || kind === 'refused' || kind === 'silent' || kind === 'unresolved';
}

function callOf(call: CallFacts, { record, calls, failure }: RequestFacts): Call {
  const service = serviceOf(call);
  return {
    parent: call.parent && calls.indexOf(call.parent),
    name: tierName(call),
    protocol: call.request.protocol ?? 'tcp',
    assumedFrom: call.assumedFrom,
    isReused: call.isReused || undefined,
    lookup: lookupOf(call, failure?.cause.type),
    entry: entryOf(call, record.client),
    service,
    packet: packetOf(call),
    egress: gateOf(call, 'egress'),
    crossing: crossingOf(call),
    ingress: gateOf(call, 'ingress'),
    pods: candidatesOf(call, service, call.parent ? rivalBackends(call.parent) : []),
    host: hostOf(call),
    port: portOf(call),
    route: routeOf(call, failure?.cause.object),
    answer: answerOf(call, record.client, calls),
  };
}

function tierName({ request, ruled, named, parent, receiver, source, lookup, walk }: CallFacts): string {
  const { choice, via, address } = request;
  if (via === 'localhost') return via;
  const isOfIngresses =
    choice?.route === undefined
      ? controllerIn(receiver?.spec.containers) !== undefined
      : choice.route.kind === 'Ingress';
  if (choice !== undefined) return isOfIngresses ? 'ingress' : 'gateway';
  const service = ruled ?? named ?? parent?.backend;
  const own = service?.metadata.name ?? (receiver && source.lookOf(receiver).workload);
  return own ?? lookup?.asked ?? (address || nameOf(walk.target?.name ?? 'server'));
}

function answerOf(call: CallFacts, client: RequestRecord['client'], calls: readonly CallFacts[]): CallAnswer {
  const { request, answer, source, walk, isReused } = call;
  const { result, outcome, startUs } = request;
  const span = isReused ? undefined : source.span(walk.span);
  const sentUs = span?.kind === 'packet' ? span.startUs : startUs;
  const kind = passedOnKind(call, calls);
  // Only the client knows how long it waited for a packet that was lost.
  const gaveUpUs = call.parent === undefined && kind === 'silent' ? commandEnd(client, call)?.endUs : undefined;
  const endUs = outcome === 'answered' || kind === 'refused' ? result?.endUs : gaveUpUs;
  return {
    kind,
    status: result?.status || undefined,
    firstLine: answer ? withoutSecrets(call, answer) : undefined,
    tookUs: endUs !== undefined && endUs > sentUs ? endUs - sentUs : undefined,
  };
}

/** A good answer that rests on an assumed one is assumed too. */
function passedOnKind(call: CallFacts, calls: readonly CallFacts[]): CallAnswer['kind'] {
  const own = answerKind(call);
  const restsOnAssumed = calls.some((each) => each.parent === call && passedOnKind(each, calls) === 'assumed');
  return own === 'answered' && restsOnAssumed ? 'assumed' : own;
}

/** Undefined unless the request has failed. */
export function failureKind({
  request,
  lookup,
}: Pick<CallFacts, 'request' | 'lookup'>): CallAnswer['kind'] | undefined {
  const { result, outcome, address, fault, protocol, loss } = request;
  if (address === '' && loss === undefined) return undefined;
  if (loss?.type === 'localClosed') return 'refused';
  if (address === '') return lookup !== undefined || (loss !== undefined && 'name' in loss) ? 'unresolved' : 'silent';
  if (protocol === 'icmp') return outcome === 'answered' ? undefined : 'silent';
  if (outcome === 'refused' || result?.failure === 'refused') return 'refused';
  if (result === undefined) return undefined;
  if (outcome !== 'answered' || result.failure === 'timed out') return 'silent';
  return result.failure !== '' || (fault !== undefined && result.status === '') ? 'error' : undefined;
}

function answerKind(call: CallFacts): CallAnswer['kind'] {
  const { request, answer, receiver, source, walk } = call;
  const failure = failureKind(call);
  if (failure !== undefined) return failure;
  if (request.address === '' || request.protocol === 'icmp') return 'answered';
  if (request.result === undefined) return 'pending';
  if (receiver !== undefined && source.isAssumed(receiver)) return 'assumed';
  if (imageWithAssumedPage(call) !== undefined) return 'assumed';
  return answer === undefined && walk.reply?.result !== 'received' ? 'connected' : 'answered';
}

/** If the record had no room for the failed call, the cross is at the last server before it. */
function placed(
  { call, station, cause }: RequestFailure,
  calls: readonly CallFacts[],
): NonNullable<RequestPath['failure']> {
  const leadsThere = (request: LoggedRequest): boolean => request === call || request.calls?.some(leadsThere) === true;
  const number = calls.findLastIndex(({ request }) => leadsThere(request));
  return { call: Math.max(0, number), station: calls[number]?.request === call ? station : 'server', cause };
}

function nodesOf({ entry, service, crossing, pods, route, host }: Call): readonly (string | undefined)[] {
  return [
    entry?.node,
    service?.node,
    crossing?.from,
    crossing?.to,
    host?.node,
    ...[...pods, ...(route?.pods ?? [])].map(({ node }) => node),
  ];
}

function countCalls({ calls }: RecordedCall): number {
  return calls.reduce((count, call) => count + countCalls(call), 1);
}
