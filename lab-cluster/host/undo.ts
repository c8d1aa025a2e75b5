// Undo and Redo. Undo rewinds to the instant before the user's last change, also across reloads. A bookmark keeps the
// timeline that it leaves, and Redo returns there.
import { isUndoable, type UndoableChange, undoableChange } from '../cluster/time/undoable-change.ts';
import type { Cluster, ClusterOptions, LoggedInput, Micros } from '../index.ts';
import { Keeper } from './keeper.ts';
import type { LabFeature } from './lab-feature.ts';
import type { LabState } from './lab-messages.ts';
import type { Lab } from './lab.ts';
import { LessonFeed } from './lesson-feed.ts';
import { TimeTravel } from './time-travel.ts';

/** A change that Redo can bring back. */
interface Undone {
  readonly title: string;
  readonly bookmark: number;
}

/** A cluster that continues a saved one gets that one's faults as its first inputs. They are not the user's changes. */
interface Boot {
  readonly startUs: Micros;
  readonly inputs: number;
}

/** No older restart keeps its bookmark. */
const MAX_BOOTS = 31;
const MAX_BOOKMARKS = 10;
/** By then, the API server has answered a write. */
const ANSWER_US = 1_000_000;

export class Undo implements LabFeature {
  readonly #lab: Lab;
  #isMoving = false;
  /** How many inputs of the running cluster are known to be no new change. */
  #checkedInputs = 0;

  constructor(lab: Lab) {
    this.#lab = lab;
  }

  stateFields(): Partial<LabState> {
    const next = this.#undone.at(-1);
    return next === undefined ? {} : { redo: next.title };
  }

  afterBoot(cluster: Cluster): void {
    const boot = { startUs: startOf(this.#lab.options), inputs: cluster.inputs.length };
    this.#memos.set('boots', [...this.#boots, boot].slice(-MAX_BOOTS));
    this.#checkedInputs = cluster.inputs.length;
  }

  afterReplace(cluster: Cluster): void {
    this.#checkedInputs = cluster.inputs.length;
    if (!this.#isMoving) this.#memos.delete('undone');
  }

  /** After a new change, Redo would take that one back. The bookmark stays. */
  afterChange(cluster: Cluster): void {
    if (this.#lab.isBooting || this.#undone.length === 0) return;
    const added = cluster.inputs.slice(this.#checkedInputs);
    const isAnswered = cluster.idle || cluster.nowUs > (added.at(-1)?.atUs ?? 0) + ANSWER_US;
    if (!isAnswered) return;
    this.#checkedInputs = cluster.inputs.length;
    if (added.length > 0 && undoableChange(cluster, added) !== undefined) this.#memos.delete('undone');
  }

  /** The user's last change since the cluster started or was reloaded. A lesson's Undo takes back the same one. */
  get lastOwnChange(): UndoableChange | undefined {
    const { cluster, options } = this.#lab;
    return undoableChange(cluster, this.#ownInputs(cluster.inputs, options));
  }

  /** Returns the title of the change, or undefined if there is none. */
  async undo(): Promise<string | undefined> {
    const change = await this.#time.alone(() => this.#lastChange());
    if (change === undefined) return undefined;
    const earlier = this.#hasNewChange() ? [] : this.#undone;
    const left = await this.keepingRedo(() => this.#time.rewind({ timeUs: change.atUs - 1 }, 'undo'));
    if (left === undefined) return change.title;
    this.#limitBookmarks(left.id);
    // A lesson forgets the answers that were given after the change, so Redo could not bring them back.
    if (!this.#isInLesson) this.#memos.set('undone', [...earlier, { title: change.title, bookmark: left.id }]);
    return change.title;
  }

  /** A bookmark keeps the present, with what has happened since the Undo. `note` says what did not come back. */
  async redo(): Promise<{ readonly title: string; readonly note: string | undefined } | undefined> {
    const undone = this.#hasNewChange() ? [] : this.#undone;
    const last = undone.at(-1);
    if (last === undefined) return undefined;
    const { left, note } = await this.keepingRedo(() => this.#time.goTo(last.bookmark, 'redo'));
    this.#memos.set('undone', undone.slice(0, -1));
    this.#removeBookmark(last.bookmark);
    if (left !== undefined) this.#limitBookmarks(left.id);
    return { title: last.title, note };
  }

  get #time(): TimeTravel {
    return this.#lab.feature(TimeTravel);
  }

  get #memos(): Keeper['memos'] {
    return this.#lab.feature(Keeper).memos;
  }

  get #isInLesson(): boolean {
    return this.#lab.feature(LessonFeed).running !== undefined;
  }

  get #boots(): readonly Boot[] {
    return (this.#memos.get('boots') ?? []) as readonly Boot[];
  }

  /** The user may have removed a bookmark. */
  get #undone(): readonly Undone[] {
    const undone = (this.#memos.get('undone') ?? []) as readonly Undone[];
    return undone.filter(({ bookmark }) => this.#time.bookmarks.rows.some(({ id }) => id === bookmark));
  }

  /** Otherwise they would push out the bookmarks that keep whole clusters. */
  #limitBookmarks(added: number): void {
    const all = [...((this.#memos.get('undo bookmarks') ?? []) as readonly number[]), added];
    const kept = [...new Set(all)].filter((id) => this.#time.bookmarks.rows.some((row) => row.id === id));
    for (const id of kept.slice(0, -MAX_BOOKMARKS)) this.#removeBookmark(id);
    this.#memos.set('undo bookmarks', kept.slice(-MAX_BOOKMARKS));
  }

  /** One that the user has named stays. */
  #removeBookmark(id: number): void {
    const { bookmarks } = this.#time;
    if (bookmarks.rows.some((row) => row.id === id && row.isFork && row.isRestart !== true)) bookmarks.remove(id);
  }

  #hasNewChange(): boolean {
    const { cluster } = this.#lab;
    return undoableChange(cluster, cluster.inputs.slice(this.#checkedInputs)) !== undefined;
  }

  /** Any other move to another timeline ends Redo. */
  async keepingRedo<Result>(travel: () => Promise<Result>): Promise<Result> {
    this.#isMoving = true;
    try {
      return await travel();
    } finally {
      this.#isMoving = false;
    }
  }

  /** The actions before a reload are only in the log of inputs, so they are run again to learn their names. */
  async #lastChange(): Promise<UndoableChange | undefined> {
    const own = this.lastOwnChange;
    // A lesson knows where its task begins only in the running timeline.
    if (own !== undefined || this.#isInLesson) return own;
    const { past } = this.#lab.feature(Keeper);
    for (const restart of past?.restarts ?? []) {
      const recording = past?.readRecording(restart);
      const last =
        recording && this.#ownInputs(recording.inputs, recording.options).findLast(({ input }) => isUndoable(input));
      if (last === undefined) continue;
      const timeUs = Math.min(last.atUs + ANSWER_US, this.#time.bookmarks.get(restart).timeUs - 1);
      const earlier = await this.#time.clusterBeforeRestart({ timeUs });
      const found =
        earlier && undoableChange(earlier.cluster, this.#ownInputs(earlier.cluster.inputs, earlier.options));
      if (found !== undefined) return found;
    }
    return undefined;
  }

  /** Without those that have prepared a lesson's task, or have continued a saved cluster. */
  #ownInputs(inputs: readonly LoggedInput[], options: Pick<ClusterOptions, 'resume'>): readonly LoggedInput[] {
    const boot = this.#boots.findLast(({ startUs }) => startUs === startOf(options));
    const firstEvent = this.#lab.feature(LessonFeed).running?.startedAt ?? 0;
    return inputs
      .slice(boot?.inputs ?? leadingFaults(inputs, options))
      .filter(({ eventCount }) => eventCount >= firstEvent);
  }
}

/** For a timeline whose start an earlier release has not noted. */
function leadingFaults(inputs: readonly LoggedInput[], { resume }: Pick<ClusterOptions, 'resume'>): number {
  if (resume === undefined) return 0;
  const first = inputs.findIndex(({ input }) => !['fault', 'kill', 'machine', 'registry'].includes(input.type));
  return first < 0 ? inputs.length : first;
}

function startOf({ resume }: Pick<ClusterOptions, 'resume'>): Micros {
  return resume?.timeUs ?? 0;
}
