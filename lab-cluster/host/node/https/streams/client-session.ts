// Passes bytes between a client's connection and a session of the cluster, with limits for what neither side has read
// yet.
import type { SessionLink } from '../../../gateway.ts';
import { type ClientMessage, STREAM_WINDOW_BYTES } from '../../../../index.ts';

/** Reading from the client stops and continues with these. */
export interface Throttle {
  pause(): void;
  resume(): void;
}

/** The cluster gets `taken` for this many bytes together, because each message is an input. */
const TAKEN_BYTES = STREAM_WINDOW_BYTES / 4;

export class ClientSession {
  readonly #link: SessionLink;
  readonly #connection: Throttle;
  #messages: ClientMessage[] = [];
  /** Bytes of each stream that no process has read yet. */
  readonly #unread = new Map<number, number>();
  /** The streams that are over their limit. While there is one, nothing is read from the client. */
  readonly #full = new Set<number>();
  /** Bytes of each stream that the client has got since the last `taken`. */
  readonly #written = new Map<number, number>();
  #isClosed = false;

  constructor(link: SessionLink, connection: Throttle) {
    this.#link = link;
    this.#connection = connection;
  }

  data(stream: number, bytes: Buffer): void {
    if (bytes.length === 0 || this.#isClosed) return;
    this.send({ type: 'data', stream, bytes: bytes.toString('latin1') });
    const unread = (this.#unread.get(stream) ?? 0) + bytes.length;
    this.#unread.set(stream, unread);
    if (unread <= STREAM_WINDOW_BYTES) return;
    if (this.#full.size === 0) this.#connection.pause();
    this.#full.add(stream);
  }

  /** All that the client has sent until Node stops reading becomes one input. */
  send(message: ClientMessage): void {
    if (this.#isClosed) return;
    this.#messages.push(message);
    if (this.#messages.length === 1) setImmediate(() => this.#flush());
  }

  /** The processes have read `count` bytes of a stream. */
  taken(stream: number, count: number): void {
    const unread = (this.#unread.get(stream) ?? 0) - count;
    this.#unread.set(stream, unread);
    if (unread <= STREAM_WINDOW_BYTES / 2) this.#release(stream);
  }

  /** The client has got `count` bytes of a stream. */
  written(stream: number, count: number): void {
    const written = (this.#written.get(stream) ?? 0) + count;
    this.#written.set(stream, written < TAKEN_BYTES ? written : 0);
    if (written >= TAKEN_BYTES) this.send({ type: 'taken', stream, count: written });
  }

  /** A stream that no side uses any more. */
  forget(stream: number): void {
    this.#unread.delete(stream);
    this.#written.delete(stream);
    this.#release(stream);
  }

  close(): void {
    if (this.#isClosed) return;
    this.#flush();
    this.#isClosed = true;
    this.#link.close();
  }

  #release(stream: number): void {
    if (this.#full.delete(stream) && this.#full.size === 0) this.#connection.resume();
  }

  #flush(): void {
    const messages = this.#messages;
    this.#messages = [];
    if (messages.length > 0 && !this.#isClosed) this.#link.send(messages);
  }
}
