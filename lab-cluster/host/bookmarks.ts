// The bookmarks of a lab: points of the present timeline, and of timelines that forks have left.
import type { Cluster, ClusterOptions, LoggedInput, Micros, ReplayEnd } from '../index.ts';
import type { BookmarkRow } from './lab-messages.ts';
import type { Snapshot } from '../cluster/time/snapshots/snapshot.ts';

const MAX_NAMED = 100;
/** A fork drops the oldest of its own bookmarks beyond this number, and so does a restart. */
const MAX_FORKS = 30;

export interface Bookmark extends BookmarkRow {
  /** Absent, like the two fields below, while the bookmark is only on disk. */
  readonly options?: ClusterOptions;
  /** Leads exactly to the point. Absent if the log of inputs was full. */
  readonly recording?: { readonly inputs: readonly LoggedInput[]; readonly end: ReplayEnd };
  /** Opens if there is no recording. */
  readonly snapshot?: Snapshot | undefined;
  readonly dateMs: number;
}

export class Bookmarks {
  /** Replaced with each change, so that observers can compare it by identity. */
  rows: readonly BookmarkRow[] = [];
  /** Called with each new bookmark, while its cluster still runs. */
  onAdd: ((bookmark: Bookmark) => void) | undefined;
  #all: readonly Bookmark[] = [];
  #nextId = 1;

  get all(): readonly Bookmark[] {
    return this.#all;
  }

  /** How many more bookmarks users can set. */
  get room(): number {
    return Math.max(0, MAX_NAMED - this.#all.filter(({ isFork }) => !isFork).length);
  }

  /** Throws an error if there is no such bookmark. */
  get(id: number): Bookmark {
    const found = this.#all.find((bookmark) => bookmark.id === id);
    if (found === undefined) throw new Error(`there is no bookmark with the number ${id}`);
    return found;
  }

  add(fields: Omit<Bookmark, 'id' | 'isExact'>, { isSaved = true } = {}): BookmarkRow {
    const alike = this.#all.filter(({ isFork, isRestart }) => isFork === fields.isFork && isRestart !== true);
    if (!fields.isFork && this.room === 0)
      throw new Error(`there are already ${MAX_NAMED} bookmarks: remove one first`);
    const dropped = fields.isFork && alike.length >= MAX_FORKS ? alike[0] : undefined;
    const bookmark = { ...fields, id: this.#nextId++, isExact: fields.recording !== undefined };
    this.#set([...this.#all.filter((other) => other !== dropped), bookmark]);
    if (isSaved) this.onAdd?.(bookmark);
    return rowOf(bookmark);
  }

  /** Takes the bookmarks that are on disk, for a cluster that continues at `startUs`. */
  adopt(kept: readonly Omit<Bookmark, 'isHere'>[], startUs: Micros): void {
    const dropped = kept.filter(({ isFork, isRestart }) => isFork && isRestart === true).slice(0, -MAX_FORKS);
    this.#nextId = Math.max(this.#nextId - 1, ...kept.map(({ id }) => id)) + 1;
    const all = kept.filter((each) => !dropped.includes(each));
    this.#set(all.map((each) => ({ ...each, isHere: false, leftUs: Math.min(each.timeUs, startUs) })));
  }

  /** Gives a bookmark the recording that was read from the disk. */
  load(id: number, options: ClusterOptions, recording: NonNullable<Bookmark['recording']>): void {
    const end = 'atUs' in recording.end && { timeUs: recording.end.atUs };
    this.#set(this.#all.map((other) => (other.id === id ? { ...other, options, recording, ...end } : other)));
  }

  remove(id: number): void {
    const bookmark = this.get(id);
    this.#set(this.#all.filter((other) => other !== bookmark));
  }

  /** A bookmark of a fork that gets a name stays, like the user's own. */
  rename(id: number, name: string): void {
    const bookmark = this.get(id);
    this.#set(this.#all.map((other) => (other === bookmark ? { ...other, name, isFork: false } : other)));
  }

  clear(): void {
    if (this.#all.length > 0) this.#set([]);
  }

  /** Finds out which bookmarks are in the past of a cluster that has replaced the running one. */
  follow(cluster: Cluster, options: ClusterOptions): void {
    const followed = this.#all.map(({ leftUs: _, ...bookmark }): Bookmark => {
      if (bookmark.options === options && isInPast(bookmark, cluster)) return { ...bookmark, isHere: true };
      return { ...bookmark, isHere: false, leftUs: Math.min(partingUs(bookmark, cluster, options), cluster.nowUs) };
    });
    this.#set(followed);
  }

  #set(all: readonly Bookmark[]): void {
    this.#all = all;
    this.rows = all.map(rowOf).sort((a, b) => a.timeUs - b.timeUs || a.id - b.id);
  }
}

function rowOf({
  options: _options,
  recording: _recording,
  snapshot: _snapshot,
  dateMs: _date,
  ...row
}: Bookmark): BookmarkRow {
  return row;
}

/**
 * The instant up to which the timeline of a bookmark and that of the cluster are the same. A restore parts two
 * timelines.
 */
function partingUs({ options: own, recording, timeUs }: Bookmark, cluster: Cluster, options: ClusterOptions): Micros {
  if (own === undefined) return Math.min(timeUs, options.resume?.timeUs ?? 0);
  if (own !== options) return Math.max(own.resume?.timeUs ?? 0, options.resume?.timeUs ?? 0);
  const inputs = recording?.inputs ?? [];
  const found = inputs.findIndex(({ input }, at) => input !== cluster.inputs[at]?.input);
  const at = found < 0 ? inputs.length : found;
  return Math.min(timeUs, inputs[at]?.atUs ?? timeUs, cluster.inputs[at]?.atUs ?? timeUs);
}

/** A replay logs the same input objects again. So equal last inputs mean that all earlier ones are equal, too. */
function isInPast({ recording, timeUs }: Bookmark, cluster: Cluster): boolean {
  if (recording === undefined || timeUs > cluster.nowUs) return false;
  const { inputs, end } = recording;
  const [last, next] = [cluster.inputs[inputs.length - 1], cluster.inputs[inputs.length]];
  if (last?.input !== inputs.at(-1)?.input || last?.eventCount !== inputs.at(-1)?.eventCount) return false;
  const isBefore = (eventCount: number, atUs: Micros): boolean =>
    atUs < timeUs || ('eventCount' in end && eventCount < end.eventCount);
  return !isBefore(cluster.eventCount, cluster.nowUs) && (next === undefined || !isBefore(next.eventCount, next.atUs));
}
