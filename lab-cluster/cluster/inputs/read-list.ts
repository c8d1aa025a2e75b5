// Remembers the reads that a user asked for, one for each command, and all reads that the API server refused.
import { readingSession } from '../../api/shared/requests/reading-command.ts';
import type { ApiRequest } from '../../api/shared/requests/request.ts';
import type { Micros, SpanId } from '../../base/sim/sim.ts';
import { NewestEntries } from '../newest-entries.ts';

const MAX_READS = 200;
/** A client that is refused again within this time is retrying. */
const RETRY_US = 1_000_000;
const DISCOVERY = /^\/(?:api(?:\/[^/]+)?|apis(?:\/[^/]+){0,2}|openapi\/.*|version)\/?$/;

interface ListedRead {
  root: SpanId;
  isRefused: boolean;
  isMetrics: boolean;
}

export class ReadList {
  readonly #entries = new NewestEntries<ListedRead>(MAX_READS);
  #sender: string | undefined;
  #atUs = 0;

  /** Of one command, the first refusal counts, then the request for a log, then the first request. */
  note(root: SpanId, request: ApiRequest, code: number, nowUs: Micros): void {
    const isRefused = code === 401 || code === 403;
    const session = readingSession(request);
    if (!isRefused && (session === undefined || DISCOVERY.test(request.path))) return;
    const sender = session ?? request.path;
    const last = sender === this.#sender && nowUs - this.#atUs <= RETRY_US ? this.#entries.newest : undefined;
    [this.#sender, this.#atUs] = [sender, nowUs];
    const read = { root, isRefused, isMetrics: request.path.startsWith('/apis/metrics.k8s.io/') && !DISCOVERY.test(request.path) };
    if (last === undefined) this.#entries.push(read);
    else if (!last.isRefused && (isRefused || request.path.endsWith('/log'))) Object.assign(last, read);
  }

  newestFirst(): Iterable<Readonly<ListedRead>> {
    return this.#entries.newestFirst();
  }
}
