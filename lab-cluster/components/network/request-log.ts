// Remembers the newest requests of pods and outside clients with their results, for observers. No process of the
// simulation reads it. The trace can't serve here, because it knows only whether a connection was made, and keeps
// little background work.
import type { Micros } from '../../base/sim/sim.ts';
import type { LoggedRequest } from './logged-request.ts';
import { RequestRecords } from './record/request-records.ts';
import { StandingFaults } from './standing-faults.ts';
import { verdictText, type WalkEnd } from './walk-words.ts';

export type { LoggedRequest };

const MAX_REQUESTS = 65_536;
const MAX_UNCOUNTED = 1_000;

/** Why no connection was made, as a sentence. Empty if one was made. */
export function lossText(loss: WalkEnd | undefined): string {
  return loss === undefined ? '' : verdictText(loss);
}

export class RequestLog {
  readonly faults = new StandingFaults<LoggedRequest>();
  /** Of a few requests, all calls with their walks. */
  readonly records = new RequestRecords();
  readonly #ring: LoggedRequest[] = [];
  /** The calls that failed during a reload and have not been retried, by client and target. */
  readonly #lostInReload = new Map<string, LoggedRequest>();
  /** Look-ups without a connection, and requests of machines. They do not count as traffic. Oldest first. */
  readonly #uncounted: LoggedRequest[] = [];
  #count = 0;
  #changedFromUs = Number.POSITIVE_INFINITY;

  /** The number of all requests so far, with those that the log has dropped. */
  get count(): number {
    return this.#count;
  }

  add(request: LoggedRequest): void {
    this.#ring[this.#count++ % MAX_REQUESTS] = request;
    if (this.#lostInReload.size > 0) this.#noteRetry(request);
  }

  /** Call this when the result or the route of a logged request changes, or when it is replaced. */
  noteChange({ startUs }: LoggedRequest): void {
    this.#changedFromUs = Math.min(this.#changedFromUs, startUs);
  }

  /** When the oldest request began that has changed since the last call. So only one reader may ask. */
  takeChangedFromUs(): Micros {
    const fromUs = this.#changedFromUs;
    this.#changedFromUs = Number.POSITIVE_INFINITY;
    return fromUs;
  }

  addUncounted(request: LoggedRequest): void {
    if (this.#uncounted.push(request) > MAX_UNCOUNTED) this.#uncounted.shift();
  }

  /** The last requests that had ended at an instant, newest first. Those that are no traffic come on top of `limit`. */
  endedBy(timeUs: Micros, limit: number): readonly LoggedRequest[] {
    const end = this.countBefore(timeUs + 1);
    const logged: LoggedRequest[] = [];
    for (let number = end - 1; number >= Math.max(this.#oldest, end - limit); number--) logged.push(this.#at(number));
    // The good requests that have followed an older one are out of sight.
    const sinceUs = logged.length < limit ? 0 : (logged.at(-1)?.startUs ?? 0);
    const uncounted = this.#uncounted.filter(({ startUs }) => startUs >= sinceUs).reverse();
    const ended = [...logged, ...uncounted].filter(({ result }) => result !== undefined && result.endUs <= timeUs);
    return uncounted.length === 0 ? ended : ended.sort((a, b) => b.startUs - a.startUs);
  }

  /**
   * For the end of a reload, whose failures are not the application's. Steady clients call again, so a real failure
   * shows again. A program may give up, so its failed call counts until it retries.
   */
  discountReload(): void {
    this.#uncounted.length = 0;
    this.#changedFromUs = 0;
    for (const request of this.after(0)) {
      const { from, origin, address, outcome, result } = request;
      request.isReplaced ||= from.kind === 'internet' || origin === 'assumed';
      this.#noteRetry(request);
      if (!request.isReplaced && (outcome !== 'answered' || /^status 50[234]$/.test(result?.failure ?? '')))
        this.#lostInReload.set(keysOf(request)[address === '' ? 'lookup' : 'connection'], request);
    }
  }

  /** The kept requests after the first `count` ones, oldest first. */
  *after(count: number): Iterable<LoggedRequest> {
    for (let number = Math.max(count, this.#oldest); number < this.#count; number++) yield this.#at(number);
  }

  /** The kept requests that began at this instant or later, oldest first. */
  since(startUs: Micros): Iterable<LoggedRequest> {
    return this.after(this.countBefore(startUs));
  }

  newest(isWanted: (request: LoggedRequest) => boolean): LoggedRequest | undefined {
    for (let number = this.#count - 1; number >= this.#oldest; number--)
      if (isWanted(this.#at(number))) return this.#at(number);
    return undefined;
  }

  /** The number of requests that began before this instant, with those that the log has dropped. */
  countBefore(startUs: Micros): number {
    let [low, high] = [this.#oldest, this.#count];
    while (low < high) {
      const middle = Math.floor((low + high) / 2);
      if (this.#at(middle).startUs < startUs) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  #noteRetry(request: LoggedRequest): void {
    if (request.origin !== 'program') return;
    for (const key of Object.values(keysOf(request))) {
      const lost = this.#lostInReload.get(key);
      if (lost === undefined) continue;
      lost.isReplaced = true;
      this.noteChange(lost);
      this.#lostInReload.delete(key);
    }
  }

  get #oldest(): number {
    return Math.max(0, this.#count - MAX_REQUESTS);
  }

  #at(number: number): LoggedRequest {
    return this.#ring[number % MAX_REQUESTS] as LoggedRequest;
  }
}

function keysOf({ from, asked, address, port }: LoggedRequest): Readonly<Record<'lookup' | 'connection', string>> {
  const client = from.kind === 'internet' ? '' : from.pod;
  return { lookup: `${client} ${asked}`, connection: `${client} ${address}:${port}` };
}
