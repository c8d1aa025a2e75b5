// Reads the calls of a path: who sent and received each, how far it came, and which of them one picture follows.
import type { RequestCause } from './cause-types.ts';
import type { Call, Candidate, PathPlace, PathPod, RequestPath, Station } from './request-types.ts';
import { isTrouble } from '../legend/tones.ts';
import { answerTone } from './wording.ts';

export interface Connection extends Call {
  readonly number: number;
}

const ORDER: readonly Station[] = [
  'lookup',
  'entry',
  'service',
  'egress',
  'crossing',
  'ingress',
  'port',
  'route',
  'server',
  'answer',
];

export function connectionsOf({ calls }: RequestPath): readonly Connection[] {
  return calls.map((call, number) => ({ ...call, number }));
}

/** The failed connection, otherwise the one whose answer the client got. */
export function decidingPlace(path: RequestPath): PathPlace {
  return { call: path.failure?.call ?? answeringCall(path), station: path.failure?.station };
}

/** An Ingress controller or a Gateway passes on the answer of its backend. Without one, the answer is its own. */
export function answeringCall({ calls }: RequestPath): number {
  let answering = 0;
  for (const [number, { parent, answer }] of calls.entries())
    if (parent === answering && calls[answering]?.route !== undefined && answer.status !== undefined)
      answering = number;
  return answering;
}

export function chosenPod(call: Call | undefined): Candidate | undefined {
  return call?.pods.find(({ role }) => role === 'chosen');
}

export function senderOf({ calls, client }: RequestPath, { parent }: Call): PathPod | undefined {
  return parent === undefined ? client.pod : chosenPod(calls[parent]);
}

/** Undefined outside the cluster. */
export function senderNode(path: RequestPath, call: Call): string | undefined {
  const machine = call.parent === undefined ? path.client.node : path.calls[call.parent]?.host?.node;
  return senderOf(path, call)?.node ?? machine;
}

export function isFromOutside(path: RequestPath, call: Call): boolean {
  return call.parent === undefined && senderNode(path, call) === undefined;
}

/**
 * From the client through the call `open` to the last tier. Of several later calls it follows the failed one, otherwise
 * the first.
 */
export function chainThrough(path: RequestPath, open: number): readonly Connection[] {
  const all = connectionsOf(path);
  const upTo = (number: number | undefined): readonly Connection[] => {
    const call = all[number ?? -1];
    return call === undefined ? [] : [...upTo(call.parent), call];
  };
  const failed = [...upTo(path.failure?.call), ...all.filter((call) => isTrouble(answerTone(call)))];
  const after = (number: number): readonly Connection[] => {
    const next = [...failed, ...all].find(({ parent }) => parent === number);
    return next === undefined ? [] : [next, ...after(next.number)];
  };
  return [...upTo(open), ...after(open)];
}

/** Whether the connection came as far as the station. */
export function reaches({ failure }: RequestPath, call: Connection, station: Station): boolean {
  // The cross of a wrong port is at the entry, but it is the node that refuses.
  if (call.host?.node !== undefined && call.answer.kind === 'refused') return true;
  const drops = (['egress', 'ingress'] as const).filter((side) => call[side]?.result === 'dropped');
  const ends = failure?.call === call.number && failure.station !== undefined ? [...drops, failure.station] : drops;
  return ends.every((end) => ORDER.indexOf(station) <= ORDER.indexOf(end));
}

export function isOnlyLookup({ lookup, packet, service, host, pods }: Call): boolean {
  return (
    lookup !== undefined && (packet ?? service ?? host) === undefined && pods.every(({ role }) => role !== 'chosen')
  );
}

/** The two fields of a cause, if they should be equal. Only those are set side by side. */
export function mismatchOf(cause: RequestCause | undefined): RequestCause['fields'] {
  return cause?.fields?.[1].isContext ? undefined : cause?.fields;
}
