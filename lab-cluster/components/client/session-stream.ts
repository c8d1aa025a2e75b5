// One end of a stream in a session, with flow control. The client and the server each have one.
import { type Bytes, STREAM_WINDOW_BYTES, type StreamMessage } from '../../api/shared/requests/session.ts';
import type { Task } from '../../base/sim/sim.ts';
import { Signal } from '../../base/sim/task.ts';

/** Larger messages would delay the other streams of a client. */
const MESSAGE_BYTES = 64 * 1024;
/** The other side gets `taken` for this many bytes together. */
const TAKEN_BYTES = STREAM_WINDOW_BYTES / 4;

export class SessionStream {
  readonly number: number;
  readonly #send: (message: StreamMessage) => void;
  readonly #changed = new Signal();
  #received: Bytes[] = [];
  /** Bytes that a process has read since the last `taken`. */
  #untold = 0;
  #hasEnded = false;
  #isAborted = false;
  #window = STREAM_WINDOW_BYTES;

  constructor(number: number, send: (message: StreamMessage) => void) {
    this.number = number;
    this.#send = send;
  }

  *read(maxBytes = MESSAGE_BYTES): Task<Bytes> {
    while (this.#received.length === 0 && !this.#hasEnded) yield* this.#changed.wait();
    const [first = ''] = this.#received;
    const bytes = first.slice(0, maxBytes);
    if (first.length > maxBytes) this.#received[0] = first.slice(maxBytes);
    else this.#received.shift();
    this.#untold += bytes.length;
    if (this.#untold >= TAKEN_BYTES) {
      this.#send({ type: 'taken', stream: this.number, count: this.#untold });
      this.#untold = 0;
    }
    return bytes;
  }

  *write(bytes: Bytes): Task<boolean> {
    for (let at = 0; at < bytes.length;) {
      while (this.#window === 0 && !this.#isAborted) yield* this.#changed.wait();
      if (this.#isAborted) return false;
      const part = bytes.slice(at, at + Math.min(this.#window, MESSAGE_BYTES));
      this.#send({ type: 'data', stream: this.number, bytes: part });
      this.#window -= part.length;
      at += part.length;
    }
    return !this.#isAborted;
  }

  receive(bytes: Bytes): void {
    if (this.#hasEnded || bytes === '') return;
    this.#received.push(bytes);
    this.#changed.wake();
  }

  receiveEnd(): void {
    this.#hasEnded = true;
    this.#changed.wake();
  }

  addWindow(count: number): void {
    this.#window += count;
    this.#changed.wake();
  }

  /** The other side neither reads nor writes any more. What it has sent can still be read. */
  close(): void {
    this.#isAborted = true;
    this.receiveEnd();
  }

  /** Like `close`, but drops what was not read yet. */
  abort(): void {
    this.#received = [];
    this.close();
  }
}
