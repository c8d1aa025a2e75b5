// Remembers the reads that a user asked for, one for each command, and all reads that the API server refused.
import { APPLY, commandOf } from '../../api/shared/requests/reading-command.ts';
import type { ApiRequest } from '../../api/shared/requests/request.ts';
import type { Micros, SpanId } from '../../base/sim/sim.ts';
import { NewestEntries } from '../newest-entries.ts';
import type { ReadingCommand } from '../../explain/request-flow/command-step.ts';
import type { ActionMark } from '../../api/shared/requests/action-mark.ts';

const MAX_READS = 200;
const MAX_REQUESTS = 20;
/** A client that is refused again within this time is retrying. */
const RETRY_US = 1_000_000;
const DISCOVERY = /^\/(?:api(?:\/[^/]+)?|apis(?:\/[^/]+){0,2}|openapi\/.*|version)\/?$/;

interface ListedRead {
  root: SpanId;
  mark: ActionMark | undefined;
  isFailed: boolean;
  isRefused: boolean;
  isMetrics: boolean;
  command: (ReadingCommand & { readonly session: string; readonly roots: SpanId[] }) | undefined;
  /** Its command has something to write, or has ended with an error of its own. */
  isPreparation: boolean;
}

export class ReadList {
  readonly #entries = new NewestEntries<ListedRead>(MAX_READS);
  #sender: string | undefined;
  #atUs = 0;
  #writer: { readonly session: string; readonly atUs: Micros } | undefined;

  /** Of one command, the first refusal counts, then the request for a log, then the first request. */
  note(root: SpanId, request: ApiRequest, code: number, nowUs: Micros, mark?: ActionMark): void {
    const isRefused = code === 401 || code === 403;
    const command = commandOf(request);
    const session = command?.session;
    const hasWritten =
      this.#writer !== undefined && this.#writer.session === session && nowUs - this.#writer.atUs <= RETRY_US;
    if (command?.name === APPLY && !isRefused && (hasWritten || code === 404)) return this.noteWrite(request, nowUs);
    if (!isRefused && (session === undefined || DISCOVERY.test(request.path))) return;
    const sender = mark?.id ?? session ?? request.path;
    const last = sender === this.#sender && nowUs - this.#atUs <= RETRY_US ? this.#entries.newest : undefined;
    [this.#sender, this.#atUs] = [sender, nowUs];
    const read = {
      root,
      mark,
      isFailed: code >= 400,
      isRefused,
      isPreparation: false,
      command: command && { ...command, roots: [root] },
      isMetrics: request.path.startsWith('/apis/metrics.k8s.io/') && !DISCOVERY.test(request.path),
    };
    if (last === undefined) this.#entries.push(read);
    else if (!last.isRefused && (isRefused || request.path.endsWith('/log'))) Object.assign(last, read);
    else if (code < 400 && !request.query?.['watch'] && last.command && last.command.roots.length < MAX_REQUESTS)
      last.command.roots.push(root);
  }

  /** The reads of an apply are an action only while it has nothing to write. */
  noteWrite(request: ApiRequest, nowUs: Micros): void {
    const command = commandOf(request);
    if (command?.name !== APPLY) return;
    this.#writer = { session: command.session, atUs: nowUs };
    for (const read of this.#entries.newestFirst())
      if (read.command?.name === APPLY && read.command.session === command.session && !read.isRefused)
        read.isPreparation = true;
  }

  /**
   * Hides the reads of a command whose end says more. Returns false if one of them has failed, because its flow has the
   * cause.
   */
  giveWayTo({ id }: ActionMark): boolean {
    const own = [...this.#entries.newestFirst()].filter(({ mark, isPreparation }) => mark?.id === id && !isPreparation);
    if (own.some(({ isFailed }) => isFailed)) return false;
    for (const read of own) read.isPreparation = true;
    return true;
  }

  at(root: SpanId): Readonly<ListedRead> | undefined {
    return [...this.newestFirst()].find((read) => read.root === root);
  }

  newestFirst(): Iterable<Readonly<ListedRead>> {
    return [...this.#entries.newestFirst()].filter(({ isPreparation }) => !isPreparation);
  }
}
