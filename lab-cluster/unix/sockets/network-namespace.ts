// The sockets of one pod or machine: its listening ports and its open connections. All containers of a pod share them.
import type { CarriedRequest, SocketFacts } from '../network.ts';
import type { Attempt, Bytes } from '../open-file.ts';
import { type ConnectionEnd, connectEnds } from './connection.ts';
import { ListeningSocket } from './listening-socket.ts';
import { isLoopback } from './loopback.ts';

const FIRST_EPHEMERAL_PORT = 32768;
const EPHEMERAL_PORTS = 28232;

export class NetworkNamespace {
  readonly address: Bytes;
  readonly #listeners = new Map<number, ListeningSocket>();
  readonly connections = new Set<ConnectionEnd>();
  #lastPort = 0;
  #udp: NetworkNamespace | undefined;

  constructor(address: Bytes) {
    this.address = address;
  }

  /** The UDP ports, which are independent of those of TCP. */
  get udp(): NetworkNamespace {
    return (this.#udp ??= new NetworkNamespace(this.address));
  }

  isListening(port: number): boolean {
    return this.#listeners.has(port);
  }

  isLoopbackOnly(port: number): boolean {
    return this.#listeners.get(port)?.loopbackPorts.includes(port) === true;
  }

  listen(ports: readonly number[]): Attempt<ListeningSocket> {
    if (ports.some((port) => this.#listeners.has(port))) return { ok: false, error: 'EADDRINUSE' };
    const socket: ListeningSocket = new ListeningSocket(ports, () => {
      for (const [port, listener] of this.#listeners) if (listener === socket) this.#listeners.delete(port);
    });
    for (const port of ports) this.#listeners.set(port, socket);
    return { ok: true, value: socket };
  }

  /** Lets the server of `port` also take the connections to a free port, until it ends. */
  shareListener(port: number, free: number): void {
    const socket = this.#listeners.get(port);
    if (socket !== undefined && !this.#listeners.has(free)) this.#listeners.set(free, socket);
  }

  /** A port for the client's end of a new connection. */
  nextPort(): number {
    this.#lastPort = (this.#lastPort + 1) % EPHEMERAL_PORTS;
    return FIRST_EPHEMERAL_PORT + this.#lastPort;
  }

  /**
   * Connects a client with a port of this namespace. Returns the client's end. `from` is the client's address as the
   * server sees it, `to` the address to which the client connected.
   */
  open(
    port: number,
    client: {
      readonly from: Bytes;
      readonly to: Bytes;
      readonly namespace?: NetworkNamespace | undefined;
      readonly request?: CarriedRequest | undefined;
    },
  ): Attempt<ConnectionEnd> {
    const socket = this.#listeners.get(port);
    if (socket === undefined || (this.isLoopbackOnly(port) && !isLoopback(client.to)))
      return { ok: false, error: 'ECONNREFUSED' };
    const [near, far] = connectEnds(client.from, `${this.address}:${port}`, (end) => {
      this.connections.delete(end);
      client.namespace?.connections.delete(end);
    });
    if (!socket.offer(far)) return { ok: false, error: 'ETIMEDOUT' };
    far.pid = socket.pid;
    far.carries = client.request;
    this.connections.add(far);
    client.namespace?.connections.add(near);
    near.remote = client.to;
    return { ok: true, value: near };
  }

  get sockets(): readonly SocketFacts[] {
    const listening = [...this.#listeners].map(([port, { pid }]) => ({
      state: 'LISTEN' as const,
      local: `${this.isLoopbackOnly(port) ? '127.0.0.1' : '0.0.0.0'}:${port}`,
      remote: '0.0.0.0:*',
      pid,
    }));
    const open = [...this.connections].map(({ local, remote, pid }) => ({
      state: 'ESTABLISHED' as const,
      local,
      remote,
      pid,
    }));
    const udp = this.#udp?.sockets.filter(({ state }) => state === 'LISTEN') ?? [];
    return [...listening, ...open, ...udp.map((socket) => ({ ...socket, state: 'UNCONN' as const }))];
  }

  /** Ends the server of one port, with its connections. */
  closePort(port: number): void {
    this.#listeners.get(port)?.close();
    for (const connection of [...this.connections])
      if (connection.local === `${this.address}:${port}`) connection.close();
  }

  /** Ends all connections, when the pod or machine is gone. */
  close(): void {
    this.#udp?.close();
    for (const socket of [...this.#listeners.values()]) socket.close();
    for (const connection of [...this.connections]) connection.close();
  }
}
