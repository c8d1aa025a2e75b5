// Selects the failed requests that are still current: on each connection, only the newest request counts.
import type { LoggedRequest } from './logged-request.ts';

export interface CurrentFailure {
  readonly request: LoggedRequest;
  /** The sender's program has since made a good call to another target, so it may not need this one. */
  readonly hasSenderMovedOn: boolean;
  /** The same address has since given a good answer, to another client or at another port. */
  readonly hasTargetAnswered: boolean;
}

/** The log knows the result of HTTP requests. Only its fault shows that a database has refused a client. */
export function hasFailed({ fault, result }: LoggedRequest): boolean {
  return Boolean(result?.failure) || (fault !== undefined && !result?.status);
}

/** `namespace/name` of the pod that sent the request. Undefined for a node or an outside client. */
export function senderOf({ from }: LoggedRequest): string | undefined {
  return from.kind === 'internet' ? undefined : from.pod;
}

/**
 * Both lists are newest first. The calls of an Ingress controller or a Gateway are left out, because they belong to the
 * request that it routes.
 */
export function currentFailures(requests: readonly LoggedRequest[]): readonly CurrentFailure[] {
  if (!requests.some(hasFailed)) return [];
  const proxies = new Set(requests.filter(({ choice }) => choice !== undefined).map(({ pod }) => pod));
  const seen = new Set<string>();
  const good = new Set<string>();
  const failures: CurrentFailure[] = [];
  for (const request of requests.flatMap(withLocalCalls)) {
    const { origin, asked, address, port, choice } = request;
    const sender = senderOf(request) ?? 'outside';
    if (request.isReplaced || origin === 'assumed' || (origin === 'program' && proxies.has(sender))) continue;
    const rule = `${choice?.route?.key} ${choice?.match?.path}`;
    const lookup = `${sender} ${asked}`;
    const connection = address === '' ? lookup : `${sender} ${asked || address}:${port} ${rule}`;
    const target = `${address} ${rule}`;
    if (!hasFailed(request)) good.add(connection).add(target).add(`${origin} ${sender}`);
    else if (!good.has(connection) && !seen.has(`${origin} ${connection}`))
      failures.push({ request, hasSenderMovedOn: good.has(`program ${sender}`), hasTargetAnswered: good.has(target) });
    seen.add(`${origin} ${connection}`);
    // The name has resolved, whatever became of the connection.
    if (address !== '') good.add(lookup);
  }
  return failures;
}

/**
 * When each pod last sent or received a request that succeeded, at all or with the target of another request. The list
 * is newest first.
 */
export function lastGoodRequests(
  requests: readonly LoggedRequest[],
): (pod: string, like?: LoggedRequest) => number | undefined {
  const times = new Map<string, number>();
  const keyOf = (pod: string, like?: LoggedRequest): string =>
    like ? `${pod} ${like.asked || like.address}:${like.port}` : pod;
  for (const request of requests) {
    if (hasFailed(request) || request.origin === 'assumed') continue;
    const keys = [request.pod, senderOf(request) ?? ''].flatMap((pod) => [keyOf(pod), keyOf(pod, request)]);
    for (const key of keys) if (!times.has(key)) times.set(key, request.startUs);
  }
  return (pod, like) => times.get(keyOf(pod, like));
}

/** A call to localhost is in no log. Only the request that caused it has it. */
function withLocalCalls(request: LoggedRequest): LoggedRequest | readonly LoggedRequest[] {
  const local = request.calls?.filter(({ via, result }) => via === 'localhost' && result !== undefined);
  return local === undefined ? request : [request, ...local.toReversed()];
}
