// Counts the requests on each open connection of the server, and closes connections that are idle for too long or too
// many.
import type { Http2Session } from 'node:http2';
import type { Socket } from 'node:net';

interface Use {
  /** The socket to close: the TLS socket after the handshake, before that the TCP socket. */
  socket: Socket;
  /** Number of requests under way. */
  busy: number;
  /** Real time of the last change, in ms. */
  sinceMs: number;
  /** The HTTP/2 session, if the connection uses HTTP/2. */
  session?: Http2Session;
  /** Whether a ping was sent since the last change, and whether the client has answered it. */
  probe: 'none' | 'answered' | { readonly sentMs: number };
}

/** Time limits for quiet connections. */
export interface TimeLimits {
  readonly idleMs: number;
  readonly probeMs: number;
  readonly stallMs: number;
  /** Interval between checks of all connections. */
  readonly sweepMs: number;
}

export class Connections {
  readonly #most: number;
  /**
   * Connections by the client's address and port, which stay the same after the TLS handshake. The one that was idle
   * for longest comes first.
   */
  readonly #uses = new Map<string, Use>();

  constructor(most: number) {
    this.#most = most;
  }

  add(socket: Socket): void {
    // Broken pipes and resets are normal. Without a listener, the error would end the process.
    socket.on('error', () => socket.destroy());
    // The client has already closed the connection.
    if (socket.remotePort === undefined) return void socket.destroy();
    const client = clientOf(socket);
    // If the client reused this port, its earlier connection is dead. Node misses the reset if it has stopped reading.
    this.#drop(client);
    const use: Use = { socket, busy: 0, sinceMs: performance.now(), probe: 'none' };
    this.#uses.set(client, use);
    socket.on('close', () => this.#uses.get(client) === use && this.#uses.delete(client));
    if (this.#uses.size <= this.#most) return;
    for (const [idle, { busy }] of this.#uses) {
      if (busy === 0) return this.#drop(idle);
    }
  }

  /** Replaces the socket of a connection by its TLS socket after the handshake. */
  useTls(socket: Socket): void {
    socket.on('error', () => socket.destroy());
    const use = this.#uses.get(clientOf(socket));
    if (use !== undefined) use.socket = socket;
  }

  useHttp2(session: Http2Session): void {
    const use = this.#uses.get(clientOf(session.socket));
    if (use !== undefined) use.session = session;
  }

  /** Counts a request until the returned function is called. */
  begin(socket: Socket): () => void {
    const client = clientOf(socket);
    const use = this.#uses.get(client);
    this.#change(client, 1);
    return () => {
      if (this.#uses.get(client) === use) this.#change(client, -1);
    };
  }

  /**
   * Closes connections that were idle for too long, and dead HTTP/2 sessions. After an unknown frame, Node neither
   * reads from a session nor ends it. Clients with a request under way get more time to answer a ping.
   */
  sweep({ idleMs, probeMs, stallMs }: TimeLimits): void {
    const nowMs = performance.now();
    for (const [client, use] of this.#uses) {
      const isIdle = use.busy === 0 && nowMs - use.sinceMs > idleMs;
      if (isIdle || !isThere(use, nowMs, probeMs, use.busy === 0 ? probeMs : stallMs)) this.#drop(client);
    }
  }

  closeAll(): void {
    for (const client of this.#uses.keys()) this.#drop(client);
  }

  #change(client: string, by: number): void {
    const use = this.#uses.get(client);
    if (use === undefined) return;
    use.busy += by;
    use.sinceMs = performance.now();
    use.probe = 'none';
    this.#uses.delete(client);
    this.#uses.set(client, use);
  }

  #drop(client: string): void {
    this.#uses.get(client)?.socket.destroy();
    this.#uses.delete(client);
  }
}

function clientOf({ remoteAddress, remotePort }: Socket): string {
  return `${remoteAddress}:${remotePort}`;
}

/** Pings a client that was silent for `askMs`. If it does not answer within `patienceMs`, it counts as gone. */
function isThere(use: Use, nowMs: number, askMs: number, patienceMs: number): boolean {
  const { session, probe, sinceMs } = use;
  if (session === undefined || probe === 'answered' || nowMs - sinceMs < askMs) return true;
  if (probe !== 'none') return nowMs - probe.sentMs < patienceMs;
  const sent = { sentMs: nowMs };
  use.probe = sent;
  return (
    !session.destroyed &&
    session.ping((failure) => {
      if (failure === null && use.probe === sent) use.probe = 'answered';
    })
  );
}
