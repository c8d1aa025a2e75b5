// Sends the frames of a watch as fast as its client reads them. Unread frames wait in a limited queue. If a client
// reads nothing for too long, or falls too far behind, its watch is closed. It delays no other client.
import type { StreamFrame } from '../../../index.ts';
import { type HttpResponse, isGone } from './http-answer.ts';
import { frameBytes } from './json-text.ts';

/** Limit for unread frames. A list of 10,000 objects arrives as 10,000 frames at once. */
const MAX_FRAMES_BEHIND = 50_000;
const STALLED_MS = 10_000;
const BYTES_A_WRITE = 64 * 1024;

export class WatchWriter {
  readonly #to: HttpResponse;
  readonly #tooSlow: () => void;
  /** References to the frames. They are encoded only when they can be sent. */
  #waiting: StreamFrame[] = [];
  #next = 0;
  #blocked = false;
  #ended = false;
  #planned = false;
  #stalled: NodeJS.Timeout | undefined;

  constructor(to: HttpResponse, tooSlow: () => void) {
    this.#to = to;
    this.#tooSlow = tooSlow;
    to.on('drain', () => {
      this.#blocked = false;
      clearTimeout(this.#stalled);
      this.#stalled = undefined;
      this.#flush();
    });
    to.on('close', () => this.#stop());
  }

  write(frame: StreamFrame): void {
    if (this.#ended) return;
    this.#waiting.push(frame);
    if (this.#waiting.length - this.#next > MAX_FRAMES_BEHIND) return this.#giveUp();
    if (this.#blocked || this.#planned) return;
    // Send all frames of one slice of the simulation together, right after it.
    this.#planned = true;
    queueMicrotask(() => {
      this.#planned = false;
      this.#flush();
    });
  }

  /** Ends the response after the frames that wait. */
  end(): void {
    this.#ended = true;
    if (!this.#blocked) this.#flush();
  }

  #flush(): void {
    while (!this.#blocked && this.#next < this.#waiting.length) {
      if (isGone(this.#to)) return this.#stop();
      const parts: Buffer[] = [];
      for (let bytes = 0; bytes < BYTES_A_WRITE && this.#next < this.#waiting.length; this.#next++) {
        const part = frameBytes(this.#waiting[this.#next] as StreamFrame);
        parts.push(part);
        bytes += part.length;
      }
      const more = this.#to.write(parts.length === 1 ? (parts[0] as Buffer) : Buffer.concat(parts));
      if (!more) this.#block();
    }
    if (this.#next < this.#waiting.length) return;
    this.#waiting = [];
    this.#next = 0;
    if (this.#ended && !this.#blocked) this.#to.end();
  }

  #block(): void {
    this.#blocked = true;
    // If this thread was busy, the event that the client has read must be handled first. Timers run before it,
    // immediates after it.
    this.#stalled ??= setTimeout(() => setImmediate(() => this.#stalled !== undefined && this.#giveUp()), STALLED_MS);
  }

  #giveUp(): void {
    this.#stop();
    this.#tooSlow();
  }

  #stop(): void {
    clearTimeout(this.#stalled);
    this.#stalled = undefined;
    this.#ended = true;
    this.#waiting = [];
    this.#next = 0;
  }
}
