// Counts where the user's repeats of a request went.
import type { RecordedCall, RequestRecord } from '../../../components/network/record/record-types.ts';
import type { Call, RequestPath } from '../../../pictures/request/request-types.ts';
import { type CallFacts, ownCalls } from './call-facts.ts';

/** After a longer pause, the count begins again. */
const PAUSE_US = 60_000_000;

/** The record and its repeats just before it, or the others of its batch. `all` has the newest first. */
export function repeatsOf(record: RequestRecord, all: readonly RequestRecord[]): readonly RequestRecord[] {
  const { batch } = record.client;
  if (batch !== undefined) return [record, ...all.filter((each) => each !== record && each.client.batch === batch)];
  const repeats = [record];
  const key = requestKey(record);
  for (const earlier of all.includes(record) ? all.slice(all.indexOf(record) + 1) : []) {
    const pauseUs = (repeats.at(-1) ?? record).first.request.startUs - earlier.first.request.startUs;
    if (earlier.client.batch !== undefined || requestKey(earlier) !== key || pauseUs > PAUSE_US) break;
    repeats.push(earlier);
  }
  return repeats;
}

export function countRepeats(repeats: readonly RequestRecord[]): RequestPath['repeats'] {
  const results = repeats.map(({ first: { request } }) => `${request.result?.status} ${request.result?.failure}`);
  return results.length < 2
    ? undefined
    : { count: results.length, alike: results.filter((each) => each === results[0]).length };
}

export function withTallies(call: Call, facts: CallFacts, repeats: readonly RequestRecord[]): Call {
  if (repeats.length < 2) return call;
  const opened = callsOfTier(facts, repeats).filter(({ isReused }) => !isReused);
  const receivers = opened.flatMap(({ request }) =>
    request.outcome === 'answered' || request.outcome === 'refused' ? [request] : [],
  );
  const pods = call.pods.map((pod) => {
    const isIts = ({ pod: key, endpoint }: RecordedCall['request']): boolean =>
      key === '' ? endpoint.startsWith(`${pod.address}:`) : pod.object === `pods/${key}`;
    return pod.role === 'chosen' || pod.role === 'candidate' ? { ...pod, tally: receivers.filter(isIts).length } : pod;
  });
  const nodes = opened.flatMap(({ walk }) => walk.hops.find(({ node }) => node !== '')?.node ?? []);
  const nodeTallies = Object.fromEntries(nodes.map((node) => [node, nodes.filter((each) => each === node).length]));
  return { ...call, pods, entry: call.entry && { ...call.entry, nodeTallies } };
}

function callsOfTier({ parent }: CallFacts, repeats: readonly RequestRecord[]): readonly RecordedCall[] {
  return parent === undefined ? repeats.map(({ first }) => first) : callsOfTier(parent, repeats).flatMap(ownCalls);
}

function requestKey({ client, first: { request, http } }: RequestRecord): string {
  const { from, host, address, port, protocol, via, pod } = request;
  return JSON.stringify([
    from,
    host || address,
    port,
    protocol,
    via && pod,
    client.url ?? client.command ?? [http?.host, http?.path],
  ]);
}
