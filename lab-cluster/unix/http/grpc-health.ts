// The gRPC method grpc.health.v1.Health/Check: the call of a client and the answers of a server.
// Simplified: HTTP/2 is only its beginning, the first bytes of both sides. After that, the call travels as a message of
// HTTP/1.1.
import type { Task } from '../../base/sim/sim.ts';
import type { Connection } from '../network.ts';
import type { Bytes } from '../open-file.ts';
import { exchange } from './client.ts';
import { formatHead, headerOf, MessageReader } from './message.ts';

/** The first line of the bytes with which a client begins HTTP/2. */
export const HTTP2_START = 'PRI * HTTP/2.0';
const PREFACE = `${HTTP2_START}\r\n\r\nSM\r\n\r\n`;
/** An empty SETTINGS frame, with which a server begins HTTP/2. */
const SETTINGS = '\0\0\0\x04\0\0\0\0\0';
const CHECK = '/grpc.health.v1.Health/Check';

/** The codes of gRPC that the answers here use. */
const CODES = { OK: 0, NotFound: 5, Unimplemented: 12, Unavailable: 14 } as const;
type FailureCode = Exclude<keyof typeof CODES, 'OK'>;

export type HealthReply =
  { readonly code: 'OK'; readonly status: Bytes } | { readonly code: FailureCode; readonly message: Bytes };

/** Returns the health of a service. The empty name means the whole server. */
export type HealthCheck = (service: Bytes) => HealthReply;

/** Knows the given services, which are all healthy. Models the health server of Go's gRPC library. */
export function healthyServices(...services: readonly Bytes[]): HealthCheck {
  return (service) =>
    services.includes(service) ? { code: 'OK', status: 'SERVING' } : { code: 'NotFound', message: 'unknown service' };
}

/** False: the server does not speak HTTP/2. */
export function* startHttp2(connection: Connection): Task<boolean> {
  yield* connection.write(PREFACE);
  return (yield* connection.read(SETTINGS.length)) === SETTINGS;
}

/** Asks for the health of a service, after `startHttp2`. */
export function* checkHealth(connection: Connection, service: Bytes): Task<HealthReply> {
  const headers = [['Content-Type', 'application/grpc'] as const, ['Content-Length', String(service.length)] as const];
  const reply = yield* exchange(connection, { method: 'POST', target: CHECK, headers, body: service });
  if (!reply.ok) return { code: 'Unavailable', message: 'error reading from server: EOF' };
  const { headers: answered, body } = reply.response;
  const code = Number(headerOf(answered, 'grpc-status'));
  if (code === CODES.OK) return { code: 'OK', status: body };
  const failure = (['NotFound', 'Unimplemented'] as const).find((name) => CODES[name] === code) ?? 'Unavailable';
  return { code: failure, message: body };
}

/** Answers the calls of one client. Like Go's gRPC server, it sends its settings before it reads anything. */
export function* serveHealth(connection: Connection, check: HealthCheck): Task<void> {
  yield* connection.write(SETTINGS);
  const reader = new MessageReader(connection);
  const start = yield* reader.head();
  if (start?.startLine === HTTP2_START) yield* answerCalls(connection, reader, check);
}

/** The same on a port that also serves HTTP/1.1: the client has begun HTTP/2 there. */
export function* continueHealth(connection: Connection, reader: MessageReader, check: HealthCheck): Task<void> {
  yield* connection.write(SETTINGS);
  yield* answerCalls(connection, reader, check);
}

function* answerCalls(connection: Connection, reader: MessageReader, check: HealthCheck): Task<void> {
  if ((yield* reader.head()) === undefined) return;
  for (let head = yield* reader.head(); head !== undefined; head = yield* reader.head()) {
    const { body: service } = yield* reader.body(head.headers, { isResponse: false });
    const reply = check(service);
    const body = reply.code === 'OK' ? reply.status : reply.message;
    const headers = [
      ['grpc-status', String(CODES[reply.code])] as const,
      ['Content-Length', String(body.length)] as const,
    ];
    if (!(yield* connection.write(formatHead('HTTP/2.0 200 OK', headers) + body)).ok) return;
  }
}
