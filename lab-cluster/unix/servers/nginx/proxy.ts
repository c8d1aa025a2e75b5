// `proxy_pass`: sends the request to another server and returns its answer.
import type { Task } from '../../../base/sim/sim.ts';
import { exchange } from '../../http/client.ts';
import { headerOf, type Headers } from '../../http/message.ts';
import { encodePath } from '../../http/paths.ts';
import type { HttpRequest, HttpResponse } from '../../http/server.ts';
import { hostWithPort, parseUrl } from '../../http/url.ts';
import type { Bytes, Process } from '../../program.ts';
import { withDeadline } from '../../sockets/deadline.ts';
import { openConnection } from '../../sockets/descriptors.ts';
import { resolveHost } from '../../sockets/resolver.ts';
import { startTls } from '../../sockets/tls.ts';

export interface ProxyTarget {
  /** The URL of `proxy_pass`, with its variables replaced. */
  readonly url: Bytes;
  /** The prefix of the location, which a path in the URL replaces. */
  readonly prefix: Bytes;
  readonly path: Bytes;
  readonly query: Bytes;
  /** `proxy_set_header` */
  readonly headers: Headers;
  /** The path is passed on as it is, with its percent signs. */
  readonly isEncoded?: boolean;
  /** The answer keeps its header Server, and its length if the request was a HEAD. */
  readonly keepsHeaders?: boolean;
  readonly timeoutMs?: number | undefined;
  /** Without it, `timeoutMs`. */
  readonly connectTimeoutMs?: number;
}

const TIMEOUT_MS = 60_000;
/** Headers of one connection, which a proxy does not pass on. */
const OF_CONNECTION = new Set([
  'connection',
  'keep-alive',
  'transfer-encoding',
  'content-length',
  'upgrade',
  'date',
  'server',
  'te',
  'trailer',
]);

export function* passOn(worker: Process, request: HttpRequest, target: ProxyTarget): Task<HttpResponse> {
  const { timeoutMs = TIMEOUT_MS, connectTimeoutMs = timeoutMs } = target;
  const url = parseUrl(target.url);
  if (url === undefined) return { status: 500 };
  const found = yield* resolveHost(worker, url.host);
  if (!found.ok) return { status: 502 };
  const opened = yield* withDeadline(worker.system, connectTimeoutMs, openConnection(worker, found.address, url.port));
  if (opened === undefined) return { status: 504 };
  if (!opened.ok) return { status: 502 };
  const { connection, close } = opened.value;
  if (url.scheme === 'https') yield* startTls(connection);
  const hasPath = /^\w+:\/\/[^/]+\//.test(target.url);
  const path = hasPath ? url.target + target.path.slice(target.prefix.length) : target.path;
  const sent = {
    method: request.method,
    target: (target.isEncoded === true ? path : encodePath(path)) + (target.query === '' ? '' : `?${target.query}`),
    headers: headersFor(request, target.headers, hostWithPort(url)),
    body: request.body,
  };
  const reply = yield* withDeadline(worker.system, timeoutMs, exchange(connection, sent));
  close();
  if (reply === undefined) return { status: 504 };
  if (!reply.ok) return { status: 502 };
  const { status, headers, body } = reply.response;
  const kept = target.keepsHeaders === true ? ['server', request.method === 'HEAD' ? 'content-length' : ''] : [];
  const isPassed = (name: string): boolean => !OF_CONNECTION.has(name) || kept.includes(name);
  return { status, headers: headers.filter(([name]) => isPassed(name.toLowerCase())), body };
}

function headersFor({ headers, body }: HttpRequest, set: Headers, host: Bytes): Headers {
  const passed = headers.filter(
    ([name]) =>
      !OF_CONNECTION.has(name.toLowerCase()) &&
      name.toLowerCase() !== 'host' &&
      headerOf(set, name.toLowerCase()) === undefined,
  );
  return [
    ...(headerOf(set, 'host') === undefined ? [['Host', host] as const] : []),
    ['Connection', 'close'],
    ...set.filter(([name, value]) => value !== '' && name.toLowerCase() !== 'connection'),
    ...passed,
    ...(body === '' ? [] : [['Content-Length', String(body.length)] as const]),
  ];
}
