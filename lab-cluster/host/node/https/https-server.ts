// The HTTPS server on 127.0.0.1: HTTP/1.1 and HTTP/2 over TLS, with limits for sizes, times and connections. It passes
// API requests to a Gateway.
import { type IncomingMessage, ServerResponse } from 'node:http';
import { createSecureServer, type Http2SecureServer } from 'node:http2';
import type { AddressInfo } from 'node:net';
import type { TLSSocket } from 'node:tls';
import type { Gateway } from '../../gateway.ts';
import type { KeyPair } from './certificates.ts';
import { Connections, type TimeLimits } from './connections.ts';
import { type HttpResponse, sendPlain } from './http-answer.ts';
import { hostProblem } from './host-header.ts';
import { LIMITS } from './limits.ts';
import { type HttpIncoming, RequestHandler, respond } from './request-handler.ts';
import { asksForLogSocket } from './streams/log-socket.ts';
import { asksForSession } from './streams/negotiate.ts';
import { asksForProxiedUpgrade } from './streams/proxied-upgrade.ts';
import { Upgrades } from './streams/upgrades.ts';
import { wouldTakeClients } from '../ports/wildcard-port.ts';
import { terminalOutput } from '../terminal-output.ts';

const LOOPBACK = '127.0.0.1';

export interface HttpsOptions {
  /** 0 selects a free port. */
  readonly port: number;
  readonly authority: string;
  readonly pair: KeyPair;
  readonly timeLimits?: TimeLimits;
}

export interface HttpsServer {
  readonly port: number;
  /** Starts or stops accepting connections. Stopping also closes the open ones. */
  setOpen(open: boolean): void;
  close(): Promise<void>;
}

const TRY_AGAIN_MS = 1_000;

/** Resolves when the server listens. If the port is taken, the error names it. */
export async function startHttpsServer(gateway: Gateway, options: HttpsOptions): Promise<HttpsServer> {
  const { pair, authority, timeLimits = LIMITS } = options;
  if (await wouldTakeClients(options.port)) throw portTaken(options.port);
  const server = createSecureServer({
    allowHTTP1: true,
    key: pair.key,
    cert: pair.certificate,
    minVersion: 'TLSv1.2',
    ca: authority,
    requestCert: true,
    // Clients without a certificate can use a token, or are anonymous.
    rejectUnauthorized: false,
    handshakeTimeout: LIMITS.handshakeMs,
    maxSessionMemory: 64,
    maxHeaderListPairs: 200,
    settings: {
      maxConcurrentStreams: LIMITS.streamsPerConnection,
      // The server announces this limit, but reads longer headers if Node can. So clients get an error response instead
      // of a reset stream.
      maxHeaderListSize: LIMITS.headerBytes,
      maxFrameSize: LIMITS.headerBytes,
    },
  });
  const connections = new Connections(LIMITS.connections);
  limit(server, connections);
  const handler = new RequestHandler(gateway, connections, timeLimits);
  let port = 0;
  const receive = (request: HttpIncoming, response: HttpResponse): void => {
    const { headers } = request;
    if (request.httpVersionMajor === 2 && headerBytesOf(request) > LIMITS.http2HeaderBytes)
      return sendPlain(response, 431, 'Request Header Fields Too Large');
    const authority = headers[':authority'];
    const problem = hostProblem(typeof authority === 'string' ? authority : headers.host, port);
    if (problem === undefined) handler.handle(request, response);
    else sendPlain(response, 421, `Misdirected Request: ${problem}.`);
  };
  server.on('request', receive);
  acceptUpgrades(
    server,
    new Upgrades(gateway, connections),
    (request) => hostProblem(request.headers.host, port) === undefined,
    receive,
  );
  port = await listen(server, options.port);
  // If this thread was busy, data that has arrived must be read before the sweep. Timers run before reading, immediates
  // after it.
  const sweeping = setInterval(() => setImmediate(() => connections.sweep(timeLimits)), timeLimits.sweepMs).unref();
  let open = true;
  let again: NodeJS.Timeout | undefined;
  const reopen = (): void => {
    listen(server, port).catch((error: Error) => {
      terminalOutput.err(`the API server is back, but cannot be reached: ${error.message}`);
      if (open) again = setTimeout(reopen, TRY_AGAIN_MS).unref();
    });
  };
  return {
    port,
    setOpen: (wanted) => {
      if (wanted === open) return;
      open = wanted;
      clearTimeout(again);
      if (wanted) {
        return reopen();
      }
      server.close();
      connections.closeAll();
    },
    close: () =>
      new Promise((resolve) => {
        open = false;
        clearInterval(sweeping);
        handler.close();
        clearTimeout(again);
        server.close(() => resolve());
        connections.closeAll();
      }),
  };
}

/**
 * Only sessions with pods, their logs, and requests that are passed on to them, change the protocol of a connection.
 * All other upgrade requests are answered over HTTP/1.1.
 */
function acceptUpgrades(
  server: Http2SecureServer,
  upgrades: Upgrades,
  isForThisHost: (request: IncomingMessage) => boolean,
  receive: (request: HttpIncoming, response: HttpResponse) => void,
): void {
  server.on('upgrade', (request: IncomingMessage, socket: TLSSocket, head: Buffer) => {
    if (
      !(asksForSession(request) || asksForLogSocket(request) || asksForProxiedUpgrade(request)) ||
      !isForThisHost(request)
    )
      return receive(request, lastAnswerOn(socket, request));
    upgrades.accept({
      request,
      socket,
      head,
      refuse: (result) => respond(request, lastAnswerOn(socket, request), result),
    });
  });
}

function limit(server: Http2SecureServer, connections: Connections): void {
  server.on('connection', (socket) => connections.add(socket));
  server.on('secureConnection', (socket) => connections.useTls(socket));
  server.on('tlsClientError', (_error, socket) => socket.destroy());
  server.on('session', (session) => connections.useHttp2(session));
  server.on('sessionError', (_error, session) => session.destroy());
  server.on('clientError', (error: NodeJS.ErrnoException, socket) =>
    refuseMalformed(
      socket as TLSSocket,
      error.code === 'HPE_HEADER_OVERFLOW' ? '431 Request Header Fields Too Large' : '400 Bad Request',
    ),
  );
  server.on('unknownProtocol', (socket) => socket.destroy());
  server.on('connect', (_request, socket) => socket.destroy());
  // Connections.sweep closes idle connections. A socket timeout would also end watches without events.
  Object.assign(server, {
    headersTimeout: LIMITS.headersMs,
    // For HTTP/1.1. Node's types lack this option for servers of both versions.
    maxHeaderSize: LIMITS.headerBytes,
    requestTimeout: LIMITS.uploadMs,
    keepAliveTimeout: 0,
    connectionsCheckingInterval: LIMITS.sweepMs,
  });
}

const refused = new WeakSet<TLSSocket>();

/** Node calls this again for every piece of data after the first error. */
function refuseMalformed(socket: TLSSocket, status: string): void {
  if (refused.has(socket)) return;
  refused.add(socket);
  // Reads and drops the rest of the request. Closing at once would reset the connection before the client has read the
  // response.
  socket.resume();
  if (!socket.writable) return void socket.destroy();
  socket.end(`HTTP/1.1 ${status}\r\ncontent-type: text/plain; charset=utf-8\r\nconnection: close\r\n\r\n${status}`);
  setTimeout(() => socket.destroy(), LIMITS.lingerMs).unref();
}

/** Size of the headers, as in HTTP/2 but without the 32 bytes that it adds for each header. */
function headerBytesOf({ rawHeaders }: HttpIncoming): number {
  return rawHeaders.reduce((sum, text) => sum + text.length, 0);
}

/**
 * Creates the response to an upgrade request. Node no longer manages the connection, so it is closed after the
 * response.
 */
function lastAnswerOn(socket: TLSSocket, request: IncomingMessage): ServerResponse {
  const response = new ServerResponse(request);
  response.shouldKeepAlive = false;
  response.assignSocket(socket);
  response.once('finish', () => socket.end());
  // A long response waits for this event.
  socket.on('drain', () => response.emit('drain'));
  socket.on('error', () => socket.destroy());
  // Drops what the client still sends. If nothing was read, Node would not notice that the client has closed the
  // connection.
  socket.resume();
  return response;
}

function portTaken(port: number): Error {
  return new Error(`port ${port} on ${LOOPBACK} is taken by another program`);
}

function listen(server: Http2SecureServer, port: number): Promise<number> {
  return new Promise((resolve, reject) => {
    const failed = (error: NodeJS.ErrnoException): void =>
      reject(error.code === 'EADDRINUSE' ? portTaken(port) : error);
    server.once('error', failed);
    server.listen(port, LOOPBACK, () => {
      server.off('error', failed);
      server.on('error', () => {});
      resolve((server.address() as AddressInfo).port);
    });
  });
}
