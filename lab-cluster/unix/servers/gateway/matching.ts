// Finds the listener and the entry of a routing table that answer a request.
import { goRegex } from '../../../base/text/user-pattern.ts';
import type { Headers } from '../../http/message.ts';
import { formValues } from '../../http/paths.ts';
import { coversHost } from '../../../base/text/host-names.ts';
import type { RouteMatch, RoutingTable, TableEntry, TableListener, ValueMatch } from './table.ts';

/** A request as matches and filters see it. */
export interface Asked {
  readonly method: string;
  /** In lower case, without the port. */
  readonly host: string;
  /** As it was sent, without the query. */
  readonly path: string;
  readonly query: string;
  readonly headers: Headers;
}

/** Only the most specific listener answers, also if it has no route for the request. */
export function listenerFor({ listeners }: RoutingTable, port: number, host: string): TableListener | undefined {
  return listeners.find((each) => each.port === port && coversHost(each.hostname, host));
}

export function entryFor({ entries }: TableListener, asked: Asked): TableEntry | undefined {
  return entries.find(({ hostname, match }) => coversHost(hostname, asked.host) && matches(match, asked));
}

function matches({ path, method, headers = [], queryParams = [] }: RouteMatch, asked: Asked): boolean {
  if (!matchesPath(path, asked.path) || (method !== undefined && method !== asked.method)) return false;
  // The first value of a repeated parameter counts.
  const values = formValues(asked.query.split('&').reverse().join('&'));
  return (
    headers.every((each) => matchesValue(each, joinedHeader(asked.headers, each.name))) &&
    queryParams.every((each) => matchesValue(each, values.get(each.name)))
  );
}

function matchesPath({ type = 'PathPrefix', value = '/' }: RouteMatch['path'] = {}, path: string): boolean {
  if (type === 'Exact') return path === value;
  if (type === 'RegularExpression') return matchesWhole(value, path);
  const prefix = value.replace(/\/$/, '');
  return path === prefix || path.startsWith(`${prefix}/`);
}

function matchesValue({ type, value }: ValueMatch, sent: string | undefined): boolean {
  return sent !== undefined && (type === 'RegularExpression' ? matchesWhole(value, sent) : sent === value);
}

function matchesWhole(pattern: string, text: string): boolean {
  const regex = goRegex(pattern);
  return typeof regex !== 'string' && regex.matches(text);
}

function joinedHeader(headers: Headers, name: string): string | undefined {
  const values = headers.filter(([each]) => each.toLowerCase() === name.toLowerCase()).map(([, value]) => value);
  return values.length === 0 ? undefined : values.join(',');
}
