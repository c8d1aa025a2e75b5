// The server's end of a session: turns the messages of a client into streams that processes read and write, with flow
// control.
import type { ClientMessage, ServerMessage } from '../../../api/shared/requests/session.ts';
import { SessionStream } from '../../client/session-stream.ts';
import type { Context, Exchange } from '../../../base/sim/sim.ts';
import type { ClientTerminal, TerminalSize } from './container-processes.ts';

const DEFAULT_SIZE: TerminalSize = { columns: 80, rows: 24 };

export type SessionExchange = Exchange<unknown, unknown, ServerMessage>;

export class SessionStreams {
  readonly #exchange: SessionExchange;
  readonly #streams = new Map<number, SessionStream>();
  readonly #onConnect: (port: number, stream: SessionStream) => void;
  readonly terminal = new SessionTerminal();
  /** What the client did last. It is the cause of what the processes do. */
  ctx: Context;

  /** `onConnect` is called when the client opens a connection to a port. */
  constructor(exchange: SessionExchange, onConnect: (port: number, stream: SessionStream) => void = () => {}) {
    this.#exchange = exchange;
    this.#onConnect = onConnect;
    this.ctx = exchange.ctx;
    exchange.onClose(() => {
      for (const stream of this.#streams.values()) stream.abort();
      this.#streams.clear();
    });
  }

  /** Begins to receive the client's messages. */
  listen(): void {
    this.#exchange.onFrame((message, ctx) => this.#take(message as ClientMessage, ctx));
  }

  get connections(): number {
    return this.#streams.size;
  }

  stream(number: number): SessionStream {
    const known = this.#streams.get(number);
    if (known !== undefined) return known;
    const stream = new SessionStream(number, (message) => this.send(message));
    this.#streams.set(number, stream);
    return stream;
  }

  /** Forgets a stream that has ended in both directions. */
  remove(stream: SessionStream): void {
    if (this.#streams.get(stream.number) === stream) this.#streams.delete(stream.number);
  }

  send(message: ServerMessage): void {
    this.#exchange.send(message, this.ctx);
  }

  end(): void {
    this.#exchange.end(this.ctx);
  }

  #take(message: ClientMessage, ctx: Context): void {
    this.ctx = ctx;
    if (message.type === 'resize') return this.terminal.resize(message);
    if (message.type === 'connect') return this.#onConnect(message.port, this.stream(message.stream));
    // Messages about a stream that has ended here may still be under way.
    const stream = this.#streams.get(message.stream);
    if (stream === undefined) return;
    switch (message.type) {
      case 'data':
        return stream.receive(message.bytes);
      case 'end':
        return stream.receiveEnd();
      case 'taken':
        return stream.addWindow(message.count);
      case 'abort':
        stream.abort();
        return void this.#streams.delete(message.stream);
    }
  }
}

class SessionTerminal implements ClientTerminal {
  hasSize = false;
  size: TerminalSize = DEFAULT_SIZE;
  readonly #listeners: ((size: TerminalSize) => void)[] = [];

  onResize(act: (size: TerminalSize) => void): void {
    this.#listeners.push(act);
  }

  resize({ columns, rows }: TerminalSize): void {
    this.hasSize = true;
    this.size = { columns, rows };
    for (const act of this.#listeners) act(this.size);
  }
}
