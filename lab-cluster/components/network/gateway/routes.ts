// Turns the rules of HTTPRoutes into the entries of a routing table, in the order of precedence that the specification
// gives.
import { goRegex } from '../../../base/text/user-pattern.ts';
import type { BackendReference } from '../../../api/gateway/types.ts';
import { keyOf } from '../../../api/shared/object/object.ts';
import { parseDurationMs } from '../../../base/text/duration.ts';
import { coversHost } from '../../../base/text/host-names.ts';
import type { RouteMatch, RoutingTable, TableEntry, ValueMatch } from '../../../unix/servers/gateway/table.ts';
import type { Problem } from './conditions.ts';
import type { Filter, Known, Route, Rule } from './kinds.ts';
import type { CheckedListener } from './listeners.ts';
import { kindName, resolveBackend } from './references.ts';

export interface ResolvedRoute {
  readonly entries: readonly Omit<TableEntry, 'hostname'>[];
  /** Why no Gateway accepts the route. */
  readonly invalid: Problem | undefined;
  /** The first reference that is not resolved. Its share of the requests gets 500. */
  readonly unresolved: Problem | undefined;
}

/** The specification leaves the place of regular expressions open. This is Envoy Gateway's. */
const PATH_RANKS = { Exact: 2, RegularExpression: 1, PathPrefix: 0 } as const;

export function resolveRoute(known: Known, route: Route): ResolvedRoute {
  const problems: Problem[] = [];
  const endpointsOf = (reference: BackendReference): readonly string[] | undefined => {
    const { value, problem } = resolveBackend(known, route, reference);
    if (problem !== undefined) problems.push(problem);
    return value;
  };
  const entries = (route.spec.rules ?? [{}]).flatMap((rule, index) => {
    const { matches = [], filters = [], backendRefs = [] } = rule;
    const backends = backendRefs.map((reference) => {
      const endpoints = endpointsOf(reference);
      return { weight: reference.weight ?? 1, filters: reference.filters ?? [], ...(endpoints && { endpoints }) };
    });
    const mirrors = filters.flatMap(({ requestMirror: mirror }) =>
      mirror === undefined ? [] : [{ endpoints: endpointsOf(mirror.backendRef) ?? [], share: shareOf(mirror) }],
    );
    problems.push(...[...filters, ...backends.flatMap((backend) => backend.filters)].flatMap(unknownFilter));
    const timeoutMs = timeoutMsOf(rule);
    const shared = {
      name: `httproute/${keyOf(route)}/rule/${index}`,
      filters,
      backends,
      mirrors,
      ...(timeoutMs && { timeoutMs }),
    };
    return (matches.length === 0 ? [{}] : matches).map((match) => ({ ...shared, match: withFirstHeaders(match) }));
  });
  return { entries, invalid: entries.flatMap(({ match }) => wrongPatterns(match))[0], unresolved: problems[0] };
}

function shareOf({ percent = 100, fraction }: NonNullable<Filter['requestMirror']>): number {
  return fraction === undefined ? percent / 100 : fraction.numerator / (fraction.denominator ?? 100);
}

function unknownFilter({ extensionRef }: Filter): readonly Problem[] {
  if (extensionRef === undefined) return [];
  return [
    {
      reason: 'InvalidKind',
      message: `Filters of the kind ${kindName(extensionRef.group ?? '', extensionRef.kind ?? '')} are not simulated`,
    },
  ];
}

/** The shorter of the two. `0s` means none. */
function timeoutMsOf({ timeouts = {} }: Rule): number | undefined {
  const limits = [timeouts.request, timeouts.backendRequest].map((text = '') => parseDurationMs(text));
  return limits.filter((ms): ms is number => typeof ms === 'number' && ms > 0).sort((a, b) => a - b)[0];
}

/** Of several matches for one header, only the first counts. */
function withFirstHeaders(match: RouteMatch): RouteMatch {
  const { headers = [] } = match;
  const isFirst = ({ name }: ValueMatch, index: number): boolean =>
    headers.findIndex((each) => each.name.toLowerCase() === name.toLowerCase()) === index;
  return { ...match, headers: headers.filter(isFirst) };
}

function wrongPatterns({ path = {}, headers = [], queryParams = [] }: RouteMatch): readonly Problem[] {
  return [path, ...headers, ...queryParams].flatMap(({ type, value = '' }) => {
    const error = type === 'RegularExpression' && goRegex(value);
    if (typeof error !== 'string') return [];
    return [{ reason: 'UnsupportedValue', message: `The regular expression ${value} is invalid: ${error}` }];
  });
}

/** Listeners with the same port and host name become one. They belong to Gateways that share a proxy. */
export function tableOf(
  listeners: readonly CheckedListener[],
  resolved: ReadonlyMap<Route, ResolvedRoute>,
): RoutingTable {
  const groups = new Map<string, { readonly first: CheckedListener; readonly routes: [Route, readonly string[]][] }>();
  for (const each of listeners.filter(({ isServed }) => isServed)) {
    const key = `${each.listener.port}/${each.listener.hostname ?? ''}`;
    const group = groups.get(key) ?? { first: each, routes: [] };
    groups.set(key, group);
    group.routes.push(...each.routes);
  }
  const all = [...groups.values()].map(({ first: { listener, certificates }, routes }) => {
    const entries = routes
      .sort(([a], [b]) => (seniority(a) < seniority(b) ? -1 : 1))
      .flatMap(([route, hostnames]) =>
        hostnames.flatMap((hostname) => (resolved.get(route)?.entries ?? []).map((entry) => ({ ...entry, hostname }))),
      );
    const { port, hostname = '', protocol } = listener;
    return {
      port,
      hostname,
      ...(protocol === 'HTTPS' && { certificates }),
      entries: byRank(entries, (entry) => precedence(entry, hostname)),
    };
  });
  return { listeners: byRank(all, ({ hostname }) => hostRank(hostname)) };
}

/** Among equal matches, the oldest route wins, and then the first in the alphabet. */
function seniority(route: Route): string {
  return `${route.metadata.creationTimestamp} ${keyOf(route)}`;
}

function precedence({ hostname, match }: TableEntry, ofListener: string): readonly number[] {
  const { path: { type = 'PathPrefix', value = '/' } = {}, method, headers = [], queryParams = [] } = match;
  const host = ofListener !== '' && coversHost(hostname, ofListener) ? ofListener : hostname;
  return [
    ...hostRank(host),
    PATH_RANKS[type],
    value.length,
    method === undefined ? 0 : 1,
    headers.length,
    queryParams.length,
  ];
}

function hostRank(hostname: string): readonly number[] {
  return [hostname.startsWith('*') ? 0 : hostname.length, hostname.length];
}

/** The highest rank comes first. Equal items keep their order. */
function byRank<T>(items: readonly T[], rankOf: (item: T) => readonly number[]): readonly T[] {
  return items
    .map((item) => ({ item, rank: rankOf(item) }))
    .sort(
      (a, b) => a.rank.map((value, index) => (b.rank[index] ?? 0) - value).find((difference) => difference !== 0) ?? 0,
    )
    .map(({ item }) => item);
}
