// Counts the requests of the last 60 seconds for each line of a diagram, now or at an instant. It reads their log only
// when asked.
import type { Micros } from '../../base/sim/sim.ts';
import type { Diagram, LineTraffic, Traffic } from '../../pictures/diagram-types.ts';
import type { LoggedRequest } from '../../components/network/request-log.ts';
import type { ClusterParts } from '../cluster-types.ts';
import { createEarlyCallTest } from './requests/early-calls.ts';
import { RequestEnds } from './requests/request-ends.ts';
import { RequestLines } from './requests/request-lines.ts';

const WINDOW_US = 60_000_000;
/** A request counts from its end, and a proxy may try for this long. */
const MAX_REQUEST_US = 200_000_000;
/** A client that has waited this long counts as failed until it gets its answer. */
const STALLED_US = 10_000_000;
const SECOND_US = 1_000_000;

interface Tally {
  total: number;
  early: number;
  firstUs: Micros;
  firstEarlyUs: Micros;
  lastFailedUs?: Micros;
  readonly failures: Map<string, number>;
}

export function trafficAt(
  parts: Pick<ClusterParts, 'kernel' | 'store' | 'packets'>,
  diagram: Diagram,
  timeUs?: Micros,
): Traffic {
  const nowUs = timeUs ?? parts.kernel.nowUs;
  const ends = new RequestEnds(parts.store, timeUs);
  const lines = new RequestLines(diagram, ends);
  const isEarlyCall = createEarlyCallTest(parts.store, ends, diagram);
  const ways = new Map<string, readonly Tally[]>();
  const tallies = new Map<string, Tally>();
  const tallyOf = (line: string): Tally => {
    const tally = tallies.get(line) ?? { total: 0, early: 0, firstUs: nowUs, firstEarlyUs: nowUs, failures: new Map() };
    tallies.set(line, tally);
    return tally;
  };
  for (const request of parts.packets.requests.since(nowUs - MAX_REQUEST_US - WINDOW_US)) {
    if (request.startUs > nowUs) break;
    const isEarly = isEarlyCall(request);
    const failure = failureAt(request, nowUs);
    if (failure === undefined) continue;
    const key = wayKey(request);
    const way = ways.get(key) ?? [...new Set<string>(Object.values(lines.of(request)).flat())].map(tallyOf);
    ways.set(key, way);
    for (const tally of way) {
      if (isEarly) {
        tally.early++;
        tally.firstEarlyUs = Math.min(tally.firstEarlyUs, request.startUs);
        continue;
      }
      tally.total++;
      tally.firstUs = Math.min(tally.firstUs, request.startUs);
      if (failure === '') continue;
      tally.failures.set(failure, (tally.failures.get(failure) ?? 0) + 1);
      tally.lastFailedUs = request.startUs;
    }
  }
  const assumed = new Set(diagram.lines.filter(({ isAssumed }) => isAssumed).map(({ key }) => key));
  return Object.fromEntries(
    [...tallies].map(([line, tally]) => [
      line,
      summaryOf(assumed.has(line) ? tally : withAbandonedCalls(tally), nowUs),
    ]),
  );
}

/** A program that has not called again may have given up, so its early calls still count as failures. */
function withAbandonedCalls(tally: Tally): Tally {
  const { total, early, firstEarlyUs } = tally;
  return total > 0
    ? tally
    : { ...tally, total: early, early: 0, firstUs: firstEarlyUs, failures: new Map([['refused', early]]) };
}

/** Whether `trafficAt` may count a failure. It needs no diagram. */
export function hasFailedRequests(parts: Pick<ClusterParts, 'kernel' | 'packets'>, timeUs?: Micros): boolean {
  const nowUs = timeUs ?? parts.kernel.nowUs;
  for (const request of parts.packets.requests.since(nowUs - MAX_REQUEST_US - WINDOW_US)) {
    if (request.startUs > nowUs) break;
    if ((failureAt(request, nowUs) ?? '') !== '') return true;
  }
  return false;
}

/** Empty if it succeeded. Undefined if it does not count at that instant. */
function failureAt({ result, startUs, isReplaced }: LoggedRequest, nowUs: Micros): string | undefined {
  if (isReplaced) return undefined;
  if (result === undefined || result.endUs > nowUs) return nowUs - startUs >= STALLED_US ? 'no answer' : undefined;
  return result.endUs > nowUs - WINDOW_US ? result.failure : undefined;
}

/** Requests with the same key take the same lines. */
function wayKey({ from, origin, host, service, address, port, pod, choice, calls }: LoggedRequest): string {
  const { route, backend } = choice ?? {};
  const chosen = typeof backend === 'object' ? `${backend.rule}.${backend.index}` : backend;
  const proxied = route === undefined ? '' : `${route.kind} ${route.key} ${chosen} ${calls?.at(-1)?.pod}`;
  return `${from.kind === 'internet' ? '' : from.pod} ${origin} ${host} ${service} ${address} ${port} ${pod} ${proxied}`;
}

/** The rate is that since the first request, so that new traffic shows its rate at once. */
function summaryOf({ total, early, firstUs, failures, lastFailedUs }: Tally, nowUs: Micros): LineTraffic {
  const elapsedUs = total === 1 ? WINDOW_US : Math.min(WINDOW_US, Math.max(SECOND_US, nowUs - firstUs));
  const counts = [...failures].sort(([, a], [, b]) => b - a);
  return {
    total,
    failed: counts.reduce((sum, [, count]) => sum + count, 0),
    perSecond: Number(((total * SECOND_US) / elapsedUs).toPrecision(2)),
    failure: counts[0]?.[0] ?? '',
    ...(lastFailedUs !== undefined && { lastFailedUs }),
    ...(early > 0 && { early }),
  };
}
