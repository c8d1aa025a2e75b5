// The request parameter `timeout`, for example `?timeout=30s`. An invalid duration is rejected before anything else.
// After this simulated time the client gets an error, but the operation goes on.
// Models apiserver/pkg/endpoints/filters/request_deadline.go and handlers/finisher.
// Simplified: requests without the parameter never time out, while upstream ends writes after 34 seconds and others
// after 60. Upstream has two timers for a write, which end at the same time. Here the one with the longer message
// always wins.
import { badRequest } from '../../../api/shared/errors/status-errors.ts';
import type { ApiRequest } from '../../../api/shared/requests/request.ts';
import type { Status } from '../../../api/shared/errors/status.ts';
import type { Micros } from '../../../base/sim/sim.ts';
import { parseDuration } from '../../../base/text/duration.ts';
import { isLongRunning } from './long-running.ts';
import { queryText } from '../rest/options.ts';
import type { Route } from './route.ts';

/**
 * Longer timeouts have no effect, because the server's own limit is shorter. Models RequestTimeout of
 * apiserver/pkg/server/config.go.
 */
const MAX_US = 60_000_000;

export function timeoutProblem({ query }: ApiRequest, route: Route): Status | undefined {
  const text = queryText(query, 'timeout');
  if (text === '' || isLongRunning(route)) return undefined;
  const duration = parseDuration(text);
  return typeof duration === 'string'
    ? badRequest(`invalid timeout specified in the request URL - ${duration}`)
    : undefined;
}

/** The timeout of a request. Undefined if the client has set none. */
export function timeoutUs({ query }: ApiRequest, route: Route): Micros | undefined {
  const text = queryText(query, 'timeout');
  if (text === '' || isLongRunning(route)) return undefined;
  const nanos = parseDuration(text);
  const us = typeof nanos === 'string' ? 0 : Number(nanos) / 1000;
  return us > 0 && us < MAX_US ? Math.ceil(us) : undefined;
}

export function timedOut({ verb }: { readonly verb: string }): Status {
  const reads = verb === 'get' || verb === 'list';
  const why = reads ? 'within the allotted timeout' : 'within requested timeout - context deadline exceeded';
  const message = `Timeout: request did not complete ${why}`;
  return {
    kind: 'Status',
    apiVersion: 'v1',
    metadata: {},
    status: 'Failure',
    message,
    reason: 'Timeout',
    details: {},
    code: 504,
  };
}
