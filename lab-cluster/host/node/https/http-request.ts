// Converts an HTTP request to a request of the API server: method, path, query, headers, body, and the user of the
// certificate.
import type { ApiRequest, Parameters } from '../../../index.ts';
import type { Identity } from './client-identity.ts';

/** The common part of Node's HTTP/1.1 and HTTP/2 requests. */
export interface HttpRequest {
  readonly method: string;
  /** Path and query, as received. */
  readonly url: string;
  /** Names and values in turn, as received. */
  readonly rawHeaders: readonly string[];
}

/** Headers about the connection or the encoding of the body. They are not passed to the API server. */
const CONNECTION_HEADERS = new Set([
  'accept-encoding',
  'connection',
  'content-length',
  'host',
  'http2-settings',
  'keep-alive',
  'proxy-connection',
  'te',
  'transfer-encoding',
  'upgrade',
]);

/**
 * The request without its body. An unknown method is passed on, because the API server rejects it with its own message.
 */
export function apiRequestOf({ method, url, rawHeaders }: HttpRequest, identity: Identity): ApiRequest {
  const mark = url.indexOf('?');
  const query = mark < 0 ? undefined : queryOf(url.slice(mark + 1));
  return {
    method: method as ApiRequest['method'],
    path: mark < 0 ? url : url.slice(0, mark),
    ...(query === undefined ? {} : { query }),
    headers: headersOf(rawHeaders),
    ...(identity.type === 'user' ? { user: identity.user } : {}),
    ...(identity.type === 'unknown' ? { hasUnknownCertificate: true } : {}),
  };
}

/** Decodes text bodies. Binary formats stay bytes, and so does what a proxy only passes on. */
export function bodyOf(bytes: Buffer, contentType: string | undefined, path: string): string | Uint8Array | undefined {
  if (bytes.length === 0) return undefined;
  if (/\/proxy(?:\/|$)/.test(path)) return new Uint8Array(bytes);
  return contentType !== undefined && /^application\/(?:vnd\.kubernetes\.protobuf|cbor)/i.test(contentType)
    ? new Uint8Array(bytes)
    : bytes.toString('utf8');
}

/** True if the response can be a stream without an end. */
export function mayStream({ method, path, query }: ApiRequest): boolean {
  if (method !== 'GET') return false;
  // Like the API server: a parameter is true if it is present, unless its first value is 0 or false.
  const on = (name: string): boolean => {
    const value = query?.[name];
    const first = typeof value === 'string' ? value : value?.[0];
    return first !== undefined && !['0', 'false'].includes(first.toLowerCase());
  };
  if (isProxied(path)) return true;
  return on('watch') || (on('follow') && path.endsWith('/log')) || /^\/apis?\/(?:[^/]+\/)?[^/]+\/watch\//.test(path);
}

/** A request that the API server passes on to a pod, a Service or a kubelet. */
export function isProxied(path: string): boolean {
  return /^\/api\/v1\/(?:namespaces\/[^/]+\/(?:pods|services)|nodes)\/[^/]+\/proxy(?:\/|$)/.test(path);
}

function queryOf(text: string): Parameters | undefined {
  if (text === '') return undefined;
  const query: Draft = {};
  for (const [name, value] of new URLSearchParams(text)) put(query, name, value);
  return query;
}

/** Reads the raw lines. Node would join repeated headers with a comma, but their values can contain commas. */
function headersOf(raw: readonly string[]): Parameters {
  const headers: Draft = {};
  for (let place = 0; place + 1 < raw.length; place += 2) {
    const name = (raw[place] as string).toLowerCase();
    // An aggregated server must learn that the client refuses compression. Otherwise the caller asks for gzip, and
    // unpacks it.
    const refusesGzip = name === 'accept-encoding' && raw[place + 1] === 'identity';
    if (name.startsWith(':') || (CONNECTION_HEADERS.has(name) && !refusesGzip)) continue;
    // For all other names, Kubernetes reads only the first line.
    if (name.startsWith('impersonate-') || !Object.hasOwn(headers, name)) put(headers, name, raw[place + 1] as string);
  }
  return headers;
}

type Draft = Record<string, string | string[]>;

/** Clients choose the names, so `__proto__` is ignored. */
function put(map: Draft, name: string, value: string): void {
  if (name === '__proto__') return;
  const present = Object.hasOwn(map, name) ? map[name] : undefined;
  if (present === undefined) map[name] = value;
  else if (typeof present === 'string') map[name] = [present, value];
  else present.push(value);
}
