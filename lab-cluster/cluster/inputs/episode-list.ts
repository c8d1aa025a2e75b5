// Remembers the inputs that begin an episode. The inputs of one command or click share an episode, whose root is the
// first of them.
import { type ActionMark, checkedMark, shortLine } from '../../api/shared/requests/action-mark.ts';
import type { Micros, SpanId } from '../../base/sim/sim.ts';
import { NewestEntries } from '../newest-entries.ts';
import { ReadList } from './read-list.ts';

/** No view shows more episodes, and the trace has dropped most of the older ones. */
const MAX_EPISODES = 5_000;
/** A command such as a drain can go on while the user does this many other things. */
const MAX_OPEN_ACTIONS = 200;
const MAX_UNSENT = 100;
const MAX_ERROR = 300;
/** A span would change the hash of the history. So these IDs lie beyond those that a trace reaches. */
const FIRST_UNSENT = 8_000_000_001;
const ANNOUNCED_US = 1_000_000;

/** An input that only tells about an action, and changes nothing in the cluster. */
export type ActionNote =
  /** The client has ended with an error of its own, or has found nothing to change. */
  | { readonly type: 'action-end'; readonly mark: ActionMark; readonly error?: string }
  /** The next input belongs to this action. For inputs that have no headers, such as a fault. */
  | { readonly type: 'action-part'; readonly mark: ActionMark };

export interface ListedEpisode {
  readonly root: SpanId;
  /** All its inputs. Those of stand-ins count only until the user's own objects follow. */
  roots: SpanId[];
  mark: ActionMark | undefined;
  error?: string | undefined;
  /** By input. Its span lacks a name that is generated, or that came in Protobuf. */
  createdNames?: Map<SpanId, string>;
  /** The status of each object whose last write failed. Clients retry, as in a drain. */
  refusals?: Map<string, number>;
}

/** A command that ended without a write. */
export interface UnsentAction {
  readonly root: SpanId;
  readonly startUs: Micros;
  readonly mark: ActionMark;
  readonly error: string | undefined;
}

export class EpisodeList {
  readonly reads = new ReadList();
  readonly unsent = new NewestEntries<UnsentAction>(MAX_UNSENT);
  /** What happened earlier is not listed. */
  sinceUs: Micros;
  readonly #entries = new NewestEntries<ListedEpisode>(MAX_EPISODES);
  readonly #byAction = new Map<string, ListedEpisode>();
  #announced: { readonly mark: ActionMark; readonly atUs: Micros } | undefined;

  constructor(sinceUs: Micros = 0) {
    this.sinceUs = sinceUs;
  }

  push(root: SpanId, mark?: ActionMark): void {
    const known = mark && this.#byAction.get(mark.id);
    if (known === undefined) return this.#begin({ root, roots: [root], mark });
    if (known.mark?.isStandIn && !mark?.isStandIn) known.roots = [];
    known.roots.push(root);
    known.mark = mark;
  }

  /** For an input that a note may have announced. */
  pushPart(root: SpanId, nowUs: Micros): void {
    const announced = this.#announced;
    this.#announced = undefined;
    this.push(root, announced !== undefined && nowUs - announced.atUs <= ANNOUNCED_US ? announced.mark : undefined);
  }

  noteCreated(root: SpanId, { id }: ActionMark, name: string): void {
    const entry = this.#byAction.get(id);
    if (entry !== undefined) (entry.createdNames ??= new Map()).set(root, name);
  }

  noteAnswer(input: SpanId, mark: ActionMark | undefined, object: string, code: number): void {
    const marked = mark && this.#byAction.get(mark.id);
    if (code < 400) return void marked?.refusals?.delete(object);
    const entry: ListedEpisode | undefined = marked ?? this.with(input);
    if (entry !== undefined) (entry.refusals ??= new Map()).set(object, code);
  }

  note(note: ActionNote, nowUs: Micros): void {
    const mark = checkedMark(note.mark);
    if (mark === undefined) return;
    if (note.type === 'action-part') this.#announced = { mark, atUs: nowUs };
    else this.#end(mark, typeof note.error === 'string' ? shortLine(note.error, MAX_ERROR) : undefined, nowUs);
  }

  get newest(): SpanId | undefined {
    return this.#entries.newest?.root;
  }

  newestFirst(): Iterable<Readonly<ListedEpisode>> {
    return this.#entries.newestFirst();
  }

  /** The episode that has this input. */
  with(input: SpanId): Readonly<ListedEpisode> | undefined {
    for (const entry of this.#entries.newestFirst())
      if (entry.root === input || entry.roots.includes(input)) return entry;
    return undefined;
  }

  unsentAt(root: SpanId): UnsentAction | undefined {
    return [...this.unsent.newestFirst()].find((each) => each.root === root);
  }

  #begin(entry: ListedEpisode): void {
    this.#entries.push(entry);
    if (entry.mark === undefined) return;
    this.#byAction.set(entry.mark.id, entry);
    const [oldest = ''] = this.#byAction.keys();
    if (this.#byAction.size > MAX_OPEN_ACTIONS) this.#byAction.delete(oldest);
  }

  #end(mark: ActionMark, error: string | undefined, startUs: Micros): void {
    const written = this.#byAction.get(mark.id);
    if (written !== undefined) written.error = error;
    else if (this.reads.giveWayTo(mark)) {
      const last = this.unsent.newest?.root;
      this.unsent.push({ root: last === undefined ? FIRST_UNSENT : last + 1, startUs, mark, error });
    }
  }
}
