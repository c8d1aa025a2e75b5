// Handles an HTTP request: identifies the user, reads the body within its limit, passes the request on, and sends the
// response or stream.
import type { IncomingMessage } from 'node:http';
import type { Http2ServerRequest } from 'node:http2';
import type { TLSSocket } from 'node:tls';
import type { RequestResult, Gateway } from '../../gateway.ts';
import type { ApiRequest } from '../../../index.ts';
import { type Identity, identityOf } from './client-identity.ts';
import type { Connections, TimeLimits } from './connections.ts';
import { beginStream, abort, type HttpResponse, isGone, sendAnswer } from './http-answer.ts';
import { apiRequestOf, bodyOf, mayStream } from './http-request.ts';
import { LIMITS } from './limits.ts';
import { Stalls } from './stalls.ts';
import { TOO_MANY } from './too-many-requests.ts';
import { WatchWriter } from './watch-writer.ts';
import { terminalOutput } from '../terminal-output.ts';

export type HttpIncoming = IncomingMessage | Http2ServerRequest;

export class RequestHandler {
  readonly #gateway: Gateway;
  readonly #connections: Connections;
  readonly #stalls: Stalls;
  #requests = 0;
  #watches = 0;

  constructor(gateway: Gateway, connections: Connections, { stallMs }: Pick<TimeLimits, 'stallMs'>) {
    this.#gateway = gateway;
    this.#connections = connections;
    this.#stalls = new Stalls(stallMs);
  }

  /** Stops the checks for stalled requests. The handler cannot be used again. */
  close(): void {
    this.#stalls.close();
  }

  handle(request: HttpIncoming, response: HttpResponse): void {
    const socket = socketOf(request);
    if (socket === undefined) return abort(response);
    response.once('close', this.#connections.begin(socket));
    response.on('error', () => {});
    const identity = identityOf(socket, this.#gateway);
    this.#stalls.watch(request, response);
    readBody(request, (bytes) => {
      this.#pass(request, response, bytes, identity);
    });
  }

  #pass(incoming: HttpIncoming, response: HttpResponse, bytes: Buffer | undefined, identity: Identity): void {
    const { headers, rawHeaders, method = '', url = '' } = incoming;
    const head = apiRequestOf({ method, url, rawHeaders }, identity);
    const body = bytes === undefined ? undefined : bodyOf(bytes, headers['content-type'], head.path);
    const request: ApiRequest = {
      ...head,
      ...(body === undefined ? {} : { body }),
      ...(bytes === undefined ? { isTooLarge: true } : {}),
    };
    if (mayStream(request)) this.#stream(request, incoming, response);
    else this.#answer(request, incoming, response);
  }

  #answer(request: ApiRequest, incoming: HttpIncoming, response: HttpResponse): void {
    if (this.#requests >= LIMITS.requests) return this.#reject(request, incoming, response);
    this.#requests++;
    response.once('close', () => this.#requests--);
    this.#gateway.send(request, (result) => respond(incoming, response, result));
  }

  #reject(request: ApiRequest, incoming: HttpIncoming, response: HttpResponse): void {
    respond(incoming, response, this.#gateway.reject(request, TOO_MANY));
  }

  #stream(request: ApiRequest, incoming: HttpIncoming, response: HttpResponse): void {
    if (this.#watches >= LIMITS.watches) return this.#reject(request, incoming, response);
    this.#watches++;
    let writer: WatchWriter | undefined;
    const close = this.#gateway.open(request, {
      opened: (result) => {
        if (
          typeof result !== 'string' &&
          result.code === 200 &&
          result.body === undefined &&
          result.raw === undefined
        ) {
          if (isGone(response)) return;
          beginStream(response, result);
          writer = new WatchWriter(response, () => abort(response));
        } else respond(incoming, response, result);
      },
      frame: (frame) => writer?.write(frame),
      end: () => writer?.end(),
    });
    response.once('close', () => {
      this.#watches--;
      close();
    });
  }
}

/**
 * Without a response from the API server, the client's connection is closed, like a connection to a server that was
 * killed.
 */
export function respond(incoming: HttpIncoming, response: HttpResponse, result: RequestResult): void {
  if (isGone(response)) return;
  if (typeof result === 'string') return abort(response);
  try {
    sendAnswer(response, result, { head: incoming.method === 'HEAD', acceptEncoding: acceptedEncoding(incoming) });
  } catch (error) {
    // The cluster calls this function. An error in writing the response must not reach it.
    terminalOutput.err(
      `a response could not be written: ${error instanceof Error ? (error.stack ?? error.message) : String(error)}`,
    );
    abort(response);
  }
}

function acceptedEncoding(incoming: HttpIncoming): string | undefined {
  const header = incoming.headers['accept-encoding'];
  return typeof header === 'string' ? header : undefined;
}

/** Passes the body to `done`, or undefined if it is too large. If an upload fails, its connection is closed. */
function readBody(request: HttpIncoming, done: (bytes: Buffer | undefined) => void): void {
  const { method = '' } = request;
  const announced = Number(request.headers['content-length'] ?? 0);
  if (announced > LIMITS.bodyBytes) return done(undefined);
  if (method === 'GET' || method === 'HEAD') {
    request.resume();
    return done(NOTHING);
  }
  const parts: Buffer[] = [];
  let length = 0;
  let isTooLarge = false;
  request.on('data', (part: Buffer) => {
    length += part.length;
    if (isTooLarge) return;
    if (length <= LIMITS.bodyBytes) return void parts.push(part);
    isTooLarge = true;
    done(undefined);
  });
  request.on('end', () => {
    if (!isTooLarge) done(parts.length === 1 ? (parts[0] as Buffer) : Buffer.concat(parts));
  });
  request.on('error', () => request.destroy());
}

const NOTHING = Buffer.alloc(0);

/**
 * For HTTP/2, Node wraps the socket in an object with the same methods. They no longer exist when the session has
 * ended, which can be before the session's last request is handled.
 */
function socketOf(request: HttpIncoming): TLSSocket | undefined {
  const socket = request.socket as Partial<TLSSocket>;
  return socket.getPeerCertificate === undefined ? undefined : (socket as TLSSocket);
}
