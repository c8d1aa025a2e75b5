// The request parameter `timeout`, for example `?timeout=30s`. An invalid duration is rejected before anything else. After this
// simulated time the client gets an error, but the operation goes on.
// Models apiserver/pkg/endpoints/filters/request_deadline.go and handlers/finisher, and Go's time.ParseDuration.
// Simplified: requests without the parameter never time out, while upstream ends writes after 34 seconds and others after 60.
// Upstream has two timers for a write, which end at the same time. Here the one with the longer message always wins.
import { badRequest } from '../../../api/shared/errors/status-errors.ts';
import { goQuote } from '../../../api/shared/errors/field-errors.ts';
import type { ApiRequest } from '../../../api/shared/requests/request.ts';
import type { Status } from '../../../api/shared/errors/status.ts';
import type { Micros } from '../../../base/sim/sim.ts';
import { isLongRunning } from './long-running.ts';
import { queryText } from '../rest/options.ts';
import type { Route } from './route.ts';

const UNIT_US: Readonly<Record<string, number>> = {
  ns: 0.001,
  us: 1,
  µs: 1,
  μs: 1,
  ms: 1000,
  s: 1_000_000,
  m: 60_000_000,
  h: 3_600_000_000,
};
/** Longer timeouts have no effect, because the server's own limit is shorter. Models RequestTimeout of apiserver/pkg/server/config.go. */
const MAX_US = 60_000_000;

export function timeoutProblem({ query }: ApiRequest, route: Route): Status | undefined {
  const text = queryText(query, 'timeout');
  if (text === '' || isLongRunning(route)) return undefined;
  const duration = readDuration(text);
  return 'us' in duration ? undefined : badRequest(`invalid timeout specified in the request URL - time: ${duration.problem}`);
}

/** The timeout of a request. Undefined if the client has set none. */
export function timeoutUs({ query }: ApiRequest, route: Route): Micros | undefined {
  const text = queryText(query, 'timeout');
  if (text === '' || isLongRunning(route)) return undefined;
  const duration = readDuration(text);
  return 'us' in duration && duration.us > 0 && duration.us < MAX_US ? Math.ceil(duration.us) : undefined;
}

export function timedOut({ verb }: { readonly verb: string }): Status {
  const reads = verb === 'get' || verb === 'list';
  const why = reads ? 'within the allotted timeout' : 'within requested timeout - context deadline exceeded';
  const message = `Timeout: request did not complete ${why}`;
  return { kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Failure', message, reason: 'Timeout', details: {}, code: 504 };
}

type Duration = { readonly us: number } | { readonly problem: string };

function readDuration(text: string): Duration {
  const sign = text.startsWith('-') ? -1 : 1;
  let rest = text.replace(/^[-+]/, '');
  if (rest === '0') return { us: 0 };
  if (rest === '') return { problem: `invalid duration ${goQuote(text)}` };
  let us = 0;
  while (rest !== '') {
    const number = /^(?:\d+\.?\d*|\.\d+)/.exec(rest)?.[0];
    if (number === undefined) return { problem: `invalid duration ${goQuote(text)}` };
    const unit = /^[^.\d]*/.exec(rest.slice(number.length))?.[0] ?? '';
    if (unit === '') return { problem: `missing unit in duration ${goQuote(text)}` };
    const unitUs = Object.hasOwn(UNIT_US, unit) ? UNIT_US[unit] : undefined;
    if (unitUs === undefined) return { problem: `unknown unit ${goQuote(unit)} in duration ${goQuote(text)}` };
    us += Number(number) * unitUs;
    rest = rest.slice(number.length + unit.length);
  }
  return { us: sign * us };
}
