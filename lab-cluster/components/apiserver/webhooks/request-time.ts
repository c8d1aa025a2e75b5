// How much time a request has left for webhooks. It counts the durations of their calls instead of reading the clock,
// because a server on the user's computer takes real time at any speed of the simulation.
// Models requestTimeoutUpperBound of apiserver/pkg/endpoints/handlers.
import type { Call, ResourceCall } from '../call.ts';
import { timeoutUs } from '../request/request-timeout.ts';

const WRITE_MS = 34_000;
const COLLECTION_MS = 60_000;
/**
 * A webhook that changes the object itself causes conflict after conflict. Its request ends after this many calls for
 * one object.
 */
const MAX_CALLS = 500;

interface Spent {
  ms: number;
  calls: number;
  object: string;
}

const spending = new WeakMap<Call, Spent>();

function spentBy(call: Call): Spent {
  const spent = spending.get(call) ?? { ms: 0, calls: 0, object: '' };
  spending.set(call, spent);
  return spent;
}

export function timeLeftMs(call: ResourceCall): number {
  const { ms, calls } = spentBy(call);
  const limitMs = call.route.verb === 'deletecollection' ? COLLECTION_MS : WRITE_MS;
  return calls >= MAX_CALLS
    ? 0
    : Math.min(limitMs, (timeoutUs(call.request, call.route) ?? Number.POSITIVE_INFINITY) / 1000) - ms;
}

/** The returned function ends the call. Of calls that run at the same time, only the longest counts. */
export function beginCall(call: Call, object: string): (tookMs: number) => void {
  const spent = spentBy(call);
  const beforeMs = spent.ms;
  spent.calls = spent.object === object ? spent.calls + 1 : 1;
  spent.object = object;
  return (tookMs) => {
    spent.ms = Math.max(spent.ms, beforeMs + tookMs);
  };
}

export function hasCalledWebhooks(call: Call): boolean {
  return spending.has(call);
}
