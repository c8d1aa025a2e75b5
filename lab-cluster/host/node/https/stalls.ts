// Aborts requests whose client neither sends the body nor reads the response. Quiet watches continue, because they have
// nothing to read.
import type { Readable } from 'node:stream';
import { abort, type HttpResponse, needsDrain } from './http-answer.ts';

interface Underway {
  readonly request: Readable;
  /**
   * Counts received parts of the body, and the times when the client had read everything that was written. Bytes of the
   * connection would not show this, because other streams share it.
   */
  moves: number;
  /** The value of `moves` at the last check. */
  seen: number;
}

export class Stalls {
  readonly #underway = new Map<HttpResponse, Underway>();
  readonly #timer: NodeJS.Timeout;

  constructor(stallMs: number) {
    // If this thread was busy, data that has arrived must be read before the check. Timers run before reading,
    // immediates after it.
    this.#timer = setInterval(() => setImmediate(() => this.#look()), stallMs).unref();
  }

  /** Must be called before other code reads from the request. */
  watch(request: Readable, response: HttpResponse): void {
    const use: Underway = { request, moves: 0, seen: -1 };
    const moved = (): void => {
      use.moves += 1;
    };
    this.#underway.set(response, use);
    request.on('data', moved);
    response.on('drain', moved);
    response.once('close', () => this.#underway.delete(response));
  }

  close(): void {
    clearInterval(this.#timer);
  }

  #look(): void {
    for (const [response, use] of this.#underway) {
      const waits =
        !use.request.readableEnded || needsDrain(response) || (response.writableEnded && !response.writableFinished);
      if (waits && use.moves === use.seen) abort(response);
      use.seen = use.moves;
    }
  }
}
