// Chooses how a session is carried, from the upgrade request: WebSocket or SPDY, and the version of the protocol on
// top.
import type { IncomingMessage } from 'node:http';
import type { Socket } from 'node:net';
import type { TLSSocket } from 'node:tls';
import type { RequestResult, SessionLink } from '../../../gateway.ts';
import { batchedLink } from './batched-link.ts';
import { type ByteLink, socketLink } from './byte-link.ts';
import { CHANNEL_PROTOCOLS, serveExecChannels } from './exec-channels.ts';
import { EXEC_PROTOCOLS, serveExecSpdy } from './exec-spdy.ts';
import { forwardedPorts, serveForwardChannels } from './forward-channels.ts';
import { FORWARD_PROTOCOL, serveForwardSpdy } from './forward-spdy.ts';
import type { SessionServer } from './session-server.ts';
import { handshake, tunnelLink, WebSocketConnection } from './websocket.ts';

export interface UpgradeRequest {
  readonly request: IncomingMessage;
  readonly socket: TLSSocket;
  /** Bytes that arrived together with the request. */
  readonly head: Buffer;
  /** Answers like an ordinary request, and closes the connection. */
  readonly refuse: (result: RequestResult) => void;
}

/** What to answer, and what then runs on the connection. */
export interface Agreement {
  readonly response: string;
  readonly serve: (socket: Socket, head: Buffer, link: SessionLink) => SessionServer;
}

interface Refusal {
  readonly code: number;
  readonly text: string;
}

const FORWARD_CHANNEL_PROTOCOLS = ['v4.channel.k8s.io', 'v4.base64.channel.k8s.io'] as const;
const TUNNEL_PROTOCOL = `SPDY/3.1+${FORWARD_PROTOCOL}`;

/** Whether this is a request for exec, attach or port-forward by a client that can carry a session. */
export function asksForSession({ url = '', headers }: IncomingMessage): boolean {
  return (
    /^\/api\/v1\/namespaces\/[^/]+\/pods\/[^/]+\/(?:exec|attach|portforward)(?:\?|$)/.test(url) &&
    /^(?:websocket|spdy\/3\.1)$/i.test(headers.upgrade ?? '')
  );
}

export function isPortForward({ url = '' }: IncomingMessage): boolean {
  return /\/portforward(?:\?|$)/.test(url);
}

export function negotiate(request: IncomingMessage): Agreement | Refusal {
  const { searchParams } = new URL(request.url ?? '', 'https://localhost');
  const isForward = isPortForward(request);
  if (request.headers.upgrade?.toLowerCase() !== 'websocket') return negotiateSpdy(request, isForward, searchParams);
  const offered = listOf(request.headers['sec-websocket-protocol']);
  const tunnels = isForward && offered.includes(TUNNEL_PROTOCOL);
  const known: readonly string[] = tunnels
    ? [TUNNEL_PROTOCOL]
    : isForward
      ? FORWARD_CHANNEL_PROTOCOLS
      : CHANNEL_PROTOCOLS;
  const agreed = agreeOnWebSocket(request, known);
  if ('code' in agreed) return agreed;
  const { protocol, response } = agreed;
  if (tunnels) {
    const tunnel = (socket: Socket, head: Buffer): ByteLink =>
      tunnelLink(new WebSocketConnection(socketLink(socket, head)));
    return { response, serve: (socket, head, link) => serveForwardSpdy(batchedLink(tunnel(socket, head)), link) };
  }
  const open = (socket: Socket, head: Buffer): WebSocketConnection =>
    new WebSocketConnection(batchedLink(socketLink(socket, head)));
  if (!isForward) {
    const streams = {
      protocol,
      hasTerminal: isOn(searchParams, 'tty'),
      expected: new Set(expectedStreams(protocol, searchParams)),
    };
    return { response, serve: (socket, head, link) => serveExecChannels(open(socket, head), streams, link) };
  }
  const ports = forwardedPorts(searchParams);
  if (typeof ports === 'string') return { code: 400, text: ports };
  return {
    response,
    serve: (socket, head, link) => serveForwardChannels(open(socket, head), { protocol, ports }, link),
  };
}

/** Chooses the client's first protocol that is known. A client that offers none gets the empty one. */
export function agreeOnWebSocket(
  { headers }: IncomingMessage,
  known: readonly string[],
): { readonly protocol: string; readonly response: string } | Refusal {
  const offered = listOf(headers['sec-websocket-protocol']);
  const protocol = offered.length === 0 ? '' : offered.find((name) => known.includes(name));
  if (protocol === undefined)
    return {
      code: 403,
      text: `requested protocol(s) are not supported: [${offered.join(' ')}]; supports [${known.join(' ')}]`,
    };
  const response = handshake(headers, protocol);
  return response === undefined
    ? { code: 400, text: 'Bad Request: this is no WebSocket handshake of version 13' }
    : { protocol, response };
}

export function plainRefusal({ code, text }: Refusal): RequestResult {
  return { code, body: undefined, raw: { contentType: 'text/plain; charset=utf-8', text: `${text}\n` } };
}

/** Models Handshake of apimachinery/pkg/util/httpstream. */
function negotiateSpdy({ headers }: IncomingMessage, isForward: boolean, query: URLSearchParams): Agreement | Refusal {
  const offered = listOf(headers['x-stream-protocol-version']);
  if (offered.length === 0) return { code: 400, text: 'unable to upgrade: X-Stream-Protocol-Version is required' };
  const known: readonly string[] = isForward ? [FORWARD_PROTOCOL] : EXEC_PROTOCOLS;
  const protocol = offered.find((name) => known.includes(name));
  if (protocol === undefined)
    return {
      code: 403,
      text: `unable to upgrade: unable to negotiate protocol: client supports [${offered.join(' ')}], server accepts [${known.join(' ')}]`,
    };
  const response = `HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: SPDY/3.1\r\nX-Stream-Protocol-Version: ${protocol}\r\n\r\n`;
  if (isForward)
    return { response, serve: (socket, head, link) => serveForwardSpdy(batchedLink(socketLink(socket, head)), link) };
  const expected = new Set(expectedStreams(protocol, query));
  return {
    response,
    serve: (socket, head, link) => serveExecSpdy(batchedLink(socketLink(socket, head)), { expected, protocol }, link),
  };
}

function isOn(query: URLSearchParams, name: string): boolean {
  return query.has(name) && !['0', 'false'].includes(query.get(name)?.toLowerCase() ?? '');
}

function expectedStreams(protocol: string, query: URLSearchParams): readonly string[] {
  const hasTerminal = isOn(query, 'tty');
  const hasSizes = hasTerminal && /^v[34]\./.test(protocol);
  const standard = ['stdin', 'stdout', 'stderr'].filter(
    (name) => isOn(query, name) && !(name === 'stderr' && hasTerminal),
  );
  return hasSizes ? [...standard, 'resize'] : standard;
}

function listOf(header: string | string[] | undefined): readonly string[] {
  return String(header ?? '')
    .split(',')
    .map((text) => text.trim())
    .filter((text) => text !== '');
}
