// An HTTP/1.1 server on a connection: reads requests, asks a handler for the answers, and keeps the connection open
// between them.
import type { Task } from '../../base/sim/sim.ts';
import type { CarriedRequest, Connection, RefusingSetting, ServerFault } from '../network.ts';
import type { Bytes, Process } from '../program.ts';
import { acceptTls, TLS_HELLO, type TlsServer, type TlsUse } from '../sockets/tls.ts';
import { continueHealth, type HealthCheck, HTTP2_START } from './grpc-health.ts';
import { formatHead, type Head, headerOf, type Headers, MessageReader } from './message.ts';
import { decodePath } from './paths.ts';
import { reasonOf } from './status.ts';

export interface HttpRequest {
  readonly method: Bytes;
  /** As it was sent, with the query. */
  readonly target: Bytes;
  /** Decoded, without the query. */
  readonly path: Bytes;
  readonly query: Bytes;
  readonly headers: Headers;
  readonly body: Bytes;
  /** The client's address and port. */
  readonly client: Bytes;
  /** The server's own port. */
  readonly port: number;
  /** Set if the connection uses TLS. Empty if the client named no server. */
  readonly serverName?: string | undefined;
  /** A proxy tells it which route it chose. */
  readonly carried?: CarriedRequest | undefined;
}

export interface HttpResponse {
  readonly status: number;
  readonly headers?: Headers;
  readonly body?: Bytes;
  /** For observers. It is not sent. */
  readonly fault?: ServerFault | undefined;
}

/** Undefined: the server closes the connection without an answer. */
export type HttpHandler = (request: HttpRequest, worker: Process) => Task<HttpResponse | undefined>;

export interface HttpServer extends TlsServer {
  readonly handle: HttpHandler;
  /** The headers that begin each response: `Server`. */
  readonly headers?: Headers;
  /** Lower-case names in the order in which the server sends them. Others follow. */
  readonly headerOrder?: readonly string[];
  /** It also names a connection that stays open, although HTTP/1.1 does not need it. */
  readonly namesKeepAlive?: boolean;
  /** Reason phrases that differ from the standard. */
  readonly reasons?: Readonly<Record<number, string>>;
  /** HTTP/1.0 closes the connection after each response. */
  readonly version?: '1.0' | '1.1';
  /** The ports that expect HTTPS. */
  readonly tlsPorts?: readonly number[];
  /** The ports are also those of a gRPC server that tells its health. */
  readonly grpcHealth?: HealthCheck;
  /** Other ports accept HTTPS too, except the `plainPorts`. */
  readonly acceptsTls?: boolean;
  readonly plainPorts?: readonly number[];
}

/**
 * Simplified: a busy loop starts programs ten times more slowly than a real one (`unix/system/cpu.ts`), and so sends a
 * tenth of the requests. A connection of wget or curl therefore counts like ten, which gives the server its real share
 * of the loop's CPU time.
 */
const LOOP_CLIENTS = { userAgent: /^(?:Wget|curl)\b/, cpuUs: 1000 };

/** Answers requests until a side closes the connection. */
export function* serveHttp(worker: Process, connection: Connection, server: HttpServer): Task<void> {
  const port = Number(connection.local.slice(connection.local.lastIndexOf(':') + 1));
  const hello = yield* acceptTls(connection, tlsUse(server, port), server);
  if (hello.received.startsWith(TLS_HELLO.client.slice(0, 3)))
    connection.carries?.onFault({ type: 'protocol', expected: 'HTTP', got: 'HTTPS' });
  const reader = new MessageReader(connection, hello.received);
  const { version = '1.1' } = server;
  for (;;) {
    const head = yield* reader.head();
    if (head?.startLine === HTTP2_START && server.grpcHealth !== undefined)
      return yield* continueHealth(connection, reader, server.grpcHealth);
    if (head === undefined || head.startLine === HTTP2_START) {
      if (head !== undefined || reader.received !== '')
        yield* connection.write(toBytes(worker, server, errorPage(400), { keepsOpen: false, hasBody: true }));
      return;
    }
    const { body } = yield* reader.body(head.headers, { isResponse: false });
    const request = { ...parseRequest(head, body, connection, port), serverName: hello.serverName };
    yield* worker.work(20 + (body.length >> 10));
    const response = hello.isRefused ? plainToHttpsPort : yield* server.handle(request, worker);
    if (LOOP_CLIENTS.userAgent.test(headerOf(head.headers, 'user-agent') ?? ''))
      worker.countAtLeast(LOOP_CLIENTS.cpuUs);
    if (response === undefined) return;
    reportFault(request, response);
    const keepsOpen = version === '1.1' && !hello.isRefused && wantsMore(head);
    const sent = yield* connection.write(
      toBytes(worker, server, response, { keepsOpen, hasBody: request.method !== 'HEAD' }),
    );
    if (!sent.ok || !keepsOpen) return;
  }
}

function reportFault({ carried, path }: HttpRequest, { status, fault }: HttpResponse): void {
  if (status < 400) carried?.onFault(undefined);
  else if (fault !== undefined || status === 404) carried?.onFault(fault ?? { type: 'page', path });
}

function tlsUse({ tlsPorts, acceptsTls, plainPorts = [] }: HttpServer, port: number): TlsUse {
  return tlsPorts?.includes(port) === true
    ? 'required'
    : acceptsTls === true && !plainPorts.includes(port)
      ? 'optional'
      : 'none';
}

export function textResponse(body: Bytes, status = 200, type: Bytes = 'text/plain; charset=utf-8'): HttpResponse {
  return { status, headers: [['Content-Type', type]], body };
}

/** Marks an answer that the configuration of the server demands. */
export function demandedBy(setting: RefusingSetting, response: HttpResponse): HttpResponse {
  return { ...response, fault: { type: 'setting', setting } };
}

export function jsonResponse(value: unknown, status = 200): HttpResponse {
  return textResponse(`${JSON.stringify(value, undefined, 2)}\n`, status, 'application/json; charset=utf-8');
}

let lastDate = { second: -1, text: '' };

/** Most requests arrive in the same second as the one before. Writing a date is slow. */
export function httpDate(seconds: number): Bytes {
  const second = Math.floor(seconds);
  if (second !== lastDate.second) lastDate = { second, text: new Date(second * 1000).toUTCString() };
  return lastDate.text;
}

function inOrder(headers: Headers, order: readonly string[] | undefined): Headers {
  if (order === undefined) return headers;
  const placeOf = (name: Bytes): number => {
    const at = order.indexOf(name.toLowerCase());
    return at < 0 ? order.length : at;
  };
  return headers
    .map((header) => [placeOf(header[0]), header] as const)
    .sort(([a], [b]) => a - b)
    .map(([, header]) => header);
}

const plainToHttpsPort: HttpResponse = {
  ...errorPage(400, 'The plain HTTP request was sent to HTTPS port'),
  fault: { type: 'protocol', expected: 'HTTPS', got: 'HTTP' },
};

function errorPage(status: number, text: Bytes = reasonOf(status)): HttpResponse {
  return textResponse(`${status} ${text}\n`, status);
}

function wantsMore({ startLine, headers }: Head): boolean {
  const connection = (headerOf(headers, 'connection') ?? '').toLowerCase();
  return startLine.endsWith('/1.0') ? connection === 'keep-alive' : connection !== 'close';
}

function parseRequest(
  { startLine, headers }: Head,
  body: Bytes,
  { remote: client, carries }: Connection,
  port: number,
): HttpRequest {
  const [method = '', target = '/'] = startLine.split(' ');
  const [path = '', ...query] = target.replace(/^https?:\/\/[^/]*/, '').split('?');
  return {
    method,
    target,
    path: decodePath(path),
    query: query.join('?'),
    headers,
    body,
    client,
    port,
    carried: carries,
  };
}

function toBytes(
  { system }: Process,
  server: HttpServer,
  { status, headers = [], body = '' }: HttpResponse,
  { keepsOpen, hasBody }: { readonly keepsOpen: boolean; readonly hasBody: boolean },
): Bytes {
  const { clock } = system;
  const given = (name: string): boolean => headerOf(headers, name) !== undefined;
  const all = [
    ...(server.headers ?? []),
    ['Date', httpDate(clock.calendar.dateUs(clock.nowUs) / 1_000_000)] as const,
    ...headers,
    ...(given('content-length') || status === 204 || status === 304
      ? []
      : [['Content-Length', String(body.length)] as const]),
    ...(given('connection') || (keepsOpen && server.namesKeepAlive !== true)
      ? []
      : [['Connection', keepsOpen ? 'keep-alive' : 'close'] as const]),
  ];
  const reason = server.reasons?.[status] ?? reasonOf(status);
  return (
    formatHead(`HTTP/${server.version ?? '1.1'} ${status} ${reason}`, inOrder(all, server.headerOrder)) +
    (hasBody ? body : '')
  );
}
