// A listening socket: keeps connections until the server accepts them.
import type { Task } from '../../base/sim/sim.ts';
import { Signal } from '../../base/sim/task.ts';
import type { Connection, Listener } from '../network.ts';
import type { Attempt, Bytes } from '../open-file.ts';
import type { ConnectionEnd } from './connection.ts';

/** A server that does not accept connections has at most this many waiting, as `net.core.somaxconn` limits it. */
const MAX_WAITING = 4096;

export class ListeningSocket implements Listener {
  readonly isTerminal = false;
  readonly ports: readonly number[];
  loopbackPorts: readonly number[] = [];
  pid = 0;
  isClosed = false;
  divert?: (connection: Connection) => boolean;
  onClosed?: () => void;
  readonly #onClose: (socket: ListeningSocket) => void;
  readonly #arrived = new Signal();
  readonly #waiting: ConnectionEnd[] = [];
  #isInterrupted = false;
  #references = 0;

  constructor(ports: readonly number[], onClose: (socket: ListeningSocket) => void) {
    this.ports = ports;
    this.#onClose = onClose;
  }

  /** False: too many connections wait. */
  offer(connection: ConnectionEnd): boolean {
    if (this.isClosed || this.#waiting.length >= MAX_WAITING) return false;
    if (this.divert?.(connection) === true) return true;
    this.#waiting.push(connection);
    this.#arrived.wake();
    return true;
  }

  *accept(): Task<Connection | undefined> {
    while (!this.isClosed && !this.#isInterrupted) {
      const next = this.#waiting.shift();
      if (next !== undefined) return next;
      yield* this.#arrived.wait();
    }
    this.#isInterrupted = false;
    return undefined;
  }

  interrupt(): void {
    this.#isInterrupted = true;
    this.#arrived.wake();
  }

  close(): void {
    if (this.isClosed) return;
    this.isClosed = true;
    this.#onClose(this);
    this.onClosed?.();
    for (const connection of this.#waiting.splice(0)) connection.close();
    this.#arrived.wake();
  }

  *read(): Task<Bytes> {
    return '';
  }

  *write(): Task<Attempt<number>> {
    return { ok: false, error: 'EPIPE' };
  }

  retain(): void {
    this.#references++;
  }

  release(): void {
    if (--this.#references <= 0) this.close();
  }
}
