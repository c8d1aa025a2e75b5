// Applies the filters of an HTTPRoute to a request and to its response.
import { headerOf, type Headers } from '../../http/message.ts';
import type { HttpResponse } from '../../http/server.ts';
import type { Asked } from './matching.ts';
import type { Cors, HeaderChanges, PathChange, Redirect, RouteFilter, RouteMatch, TableListener } from './table.ts';

const USUAL_PORTS: Readonly<Record<string, number>> = { http: 80, https: 443 };

/** The request for the backend. */
export function filteredRequest(asked: Asked, filters: readonly RouteFilter[], match: RouteMatch): Asked {
  let { headers, path } = asked;
  for (const { requestHeaderModifier, urlRewrite } of filters) {
    if (requestHeaderModifier !== undefined) headers = changedHeaders(headers, requestHeaderModifier);
    if (urlRewrite?.hostname !== undefined)
      headers = changedHeaders(headers, { set: [{ name: 'Host', value: urlRewrite.hostname }] });
    if (urlRewrite?.path !== undefined) path = changedPath(asked.path, urlRewrite.path, match);
  }
  return { ...asked, headers, path };
}

export function filteredResponse(response: HttpResponse, filters: readonly RouteFilter[], asked: Asked): HttpResponse {
  let { headers = [] } = response;
  for (const { responseHeaderModifier, cors } of filters) {
    if (responseHeaderModifier !== undefined) headers = changedHeaders(headers, responseHeaderModifier);
    if (cors !== undefined) headers = changedHeaders(headers, { set: corsHeaders(cors, asked) });
  }
  return { ...response, headers };
}

/** The answer of a filter that needs no backend: a redirect, or the answer to a browser's preflight request. */
export function ownAnswer(
  asked: Asked,
  filters: readonly RouteFilter[],
  match: RouteMatch,
  at: TableListener,
): HttpResponse | undefined {
  if (isPreflight(asked) && filters.some(({ cors }) => cors !== undefined)) return { status: 200 };
  const redirect = filters.find(({ requestRedirect }) => requestRedirect !== undefined)?.requestRedirect;
  return (
    redirect && { status: redirect.statusCode ?? 302, headers: [['Location', locationOf(redirect, asked, match, at)]] }
  );
}

function locationOf(redirect: Redirect, asked: Asked, match: RouteMatch, listener: TableListener): string {
  const { scheme = listener.certificates === undefined ? 'http' : 'https', hostname = asked.host } = redirect;
  const port = redirect.port ?? (redirect.scheme === undefined ? listener.port : USUAL_PORTS[scheme]);
  const path = redirect.path === undefined ? asked.path : changedPath(asked.path, redirect.path, match);
  return `${scheme}://${hostname}${port === USUAL_PORTS[scheme] ? '' : `:${port}`}${path}${asked.query === '' ? '' : `?${asked.query}`}`;
}

function changedPath(
  path: string,
  { replaceFullPath, replacePrefixMatch = '' }: PathChange,
  match: RouteMatch,
): string {
  const rest = path.slice((match.path?.value ?? '/').replace(/\/$/, '').length);
  const next = (replaceFullPath ?? replacePrefixMatch.replace(/\/$/, '') + rest).replace(
    /[ \r\n]/g,
    encodeURIComponent,
  );
  return next.startsWith('/') ? next : `/${next}`;
}

function changedHeaders(headers: Headers, { set = [], add = [], remove = [] }: HeaderChanges): Headers {
  const dropped = new Set([...remove, ...set.map(({ name }) => name)].map((name) => name.toLowerCase()));
  const added = [...set, ...add].map(({ name, value }) => [name, value.replace(/[\r\n]/g, ' ')] as const);
  return [...headers.filter(([name]) => !dropped.has(name.toLowerCase())), ...added];
}

function isPreflight({ method, headers }: Asked): boolean {
  return (
    method === 'OPTIONS' &&
    ['origin', 'access-control-request-method'].every((name) => headerOf(headers, name) !== undefined)
  );
}

function corsHeaders(cors: Cors, asked: Asked): NonNullable<HeaderChanges['set']> {
  const origin = headerOf(asked.headers, 'origin');
  if (origin === undefined || !(cors.allowOrigins ?? []).some((allowed) => coversOrigin(allowed, origin))) return [];
  const listOr = (allowed: readonly string[] = [], wish: string): string =>
    allowed.includes('*') ? (headerOf(asked.headers, wish) ?? '') : allowed.join(', ');
  const values = {
    'Allow-Origin': origin,
    'Allow-Credentials': cors.allowCredentials === true ? 'true' : '',
    'Expose-Headers': (cors.exposeHeaders ?? []).join(', '),
    ...(isPreflight(asked) && {
      'Allow-Methods': listOr(cors.allowMethods, 'access-control-request-method'),
      'Allow-Headers': listOr(cors.allowHeaders, 'access-control-request-headers'),
      'Max-Age': String(cors.maxAge ?? 5),
    }),
  };
  return Object.entries(values).flatMap(([name, value]) =>
    value === '' ? [] : [{ name: `Access-Control-${name}`, value }],
  );
}

function coversOrigin(allowed: string, origin: string): boolean {
  const [start = '', end] = allowed.split('*');
  return end === undefined ? origin === allowed : origin.startsWith(start) && origin.slice(start.length).endsWith(end);
}
