// The versions of all keys over a stretch of history in which revisions follow each other. It shares the versions with
// etcd's store. To save memory, it keeps only some of its oldest revisions: the keyframes.
import { isDeletion, type KeyValue } from '../../components/etcd/api.ts';
import { OrderedMap } from '../../components/etcd/ordered-map.ts';
import type { Micros } from '../../base/sim/sim.ts';
import { sampledBytes } from './version-bytes.ts';

export interface KeptRevision {
  readonly revision: number;
  readonly timeUs: Micros;
}

const MAX_KEYFRAMES = 256;
/** Each thinning turns this part of the complete revisions into this many keyframes. */
const THINNED_PART = 1 / 3;
const NEW_KEYFRAMES = 32;

export class ArchiveSegment {
  /** Estimated memory of the versions that are no longer the newest. */
  bytes = 0;
  readonly #keys = new OrderedMap<KeyValue[]>();
  /** The histories with a version that a thinning may drop. In a large cluster, these are few of all. */
  readonly #changed = new Set<KeyValue[]>();
  /** The kept revisions and the instants of their commits, oldest first. Never empty. */
  #revisions: number[];
  #timesUs: number[];
  /** This many of the kept revisions are keyframes. From there on, every revision is kept. */
  #keyframes = 0;

  constructor(versions: readonly KeyValue[], { revision, timeUs }: KeptRevision) {
    for (const version of versions) this.#keys.set(version.key, [version]);
    this.#revisions = [revision];
    this.#timesUs = [timeUs];
  }

  get first(): KeptRevision {
    return this.#kept(0);
  }

  get revision(): number {
    return this.#revisions.at(-1) as number;
  }

  get keyframes(): number {
    return this.#keyframes;
  }

  /** The oldest revision after which none is missing. */
  get firstComplete(): KeptRevision {
    return this.#kept(this.#keyframes);
  }

  add(version: KeyValue, timeUs: Micros): void {
    if (version.modRevision > this.revision) {
      this.#revisions.push(version.modRevision);
      this.#timesUs.push(timeUs);
    }
    const history = this.#keys.get(version.key);
    if (history === undefined) {
      const begun = [version];
      if (isDeletion(version)) this.#changed.add(begun);
      return this.#keys.set(version.key, begun);
    }
    if (history.length === 1) this.#changed.add(history);
    this.bytes += sampledBytes(history.at(-1) as KeyValue, version);
    history.push(version);
  }

  /** The newest kept revision at an instant, but at least the first one. */
  revisionAt(timeUs: Micros): number {
    return this.#revisions[Math.max(0, lastAtMost(this.#timesUs, timeUs))] as number;
  }

  /** The newest kept revision up to `revision`, but at least the first one. */
  nearest(revision: number): KeptRevision {
    return this.#kept(Math.max(0, lastAtMost(this.#revisions, revision)));
  }

  /** The instant of the commit. For a revision between two keyframes, it is the instant of the later one. */
  timeOf(revision: number): Micros {
    return this.#timesUs[Math.min(lastAtMost(this.#revisions, revision - 1) + 1, this.#timesUs.length - 1)] as number;
  }

  /** The kept revisions in (after, before). */
  revisions(after: number, before: number): KeptRevision[] {
    const found: KeptRevision[] = [];
    const end = lastAtMost(this.#revisions, before - 1);
    for (let at = lastAtMost(this.#revisions, after) + 1; at <= end; at++) found.push(this.#kept(at));
    return found;
  }

  /** Later writes and thinnings change the list. */
  history(key: string): readonly KeyValue[] {
    return this.#keys.get(key) ?? [];
  }

  /** Of the keys in [start, end), with the deleted ones. */
  histories(start: string, end: string): readonly (readonly KeyValue[])[] {
    const found: KeyValue[][] = [];
    this.#keys.forRange(start, end, (history) => void found.push(history));
    return found;
  }

  /** The keys in [start, end) that exist at a kept revision, in order. */
  range(start: string, end: string, revision: number): KeyValue[] {
    const found: KeyValue[] = [];
    this.#keys.forRange(start, end, (history) => {
      const version = history[lastVersionAt(history, revision)];
      if (version !== undefined && !isDeletion(version)) found.push(version);
    });
    return found;
  }

  /** The kept versions after a revision, oldest first. */
  versionsAfter(revision: number): KeyValue[] {
    const found = [...this.#keys.values()].flatMap((history) => history.slice(lastVersionAt(history, revision) + 1));
    return found.sort((a, b) => a.modRevision - b.modRevision);
  }

  /**
   * Turns the oldest complete revisions into keyframes, and drops keyframes until they take at most `keyframeBytes`.
   * Returns false if there is nothing left to drop.
   */
  thin(keyframeBytes: number): boolean {
    const complete = this.#revisions.length - this.#keyframes - 1;
    if (complete === 0 && this.#keyframes === 0) return false;
    const thinned = Math.ceil(complete * THINNED_PART);
    const firstComplete = this.#keyframes + thinned;
    const step = Math.ceil(thinned / NEW_KEYFRAMES);
    const places: number[] = [];
    for (let at = 0; at < firstComplete; at += at < this.#keyframes ? 1 : step) places.push(at);
    let bytes = this.#keep(this.#spread(places, complete === 0 ? places.length >> 1 : MAX_KEYFRAMES), firstComplete);
    while (bytes > keyframeBytes && this.#keyframes > 0) {
      const all = Array.from({ length: this.#keyframes }, (_, at) => at);
      bytes = this.#keep(
        this.#spread(all, Math.floor(all.length * Math.max(0.5, (0.9 * keyframeBytes) / bytes))),
        this.#keyframes,
      );
    }
    return true;
  }

  /**
   * Drops the keyframes whose neighbours are nearest in time, so that the others cover the past evenly. The first one
   * goes last.
   */
  #spread(places: number[], count: number): readonly number[] {
    const timeAt = (at: number): Micros => this.#timesUs[places[at] ?? (places.at(-1) as number) + 1] as number;
    while (places.length > count) {
      let nearest = places.length - 1;
      for (let at = 1; at < places.length - 1; at++) {
        if (timeAt(at + 1) - timeAt(at - 1) < timeAt(nearest + 1) - timeAt(nearest - 1)) nearest = at;
      }
      places.splice(nearest, 1);
    }
    return places;
  }

  /**
   * Keeps the revisions at `places` and all from `firstComplete` on, with their versions. Returns the bytes of the
   * keyframes.
   */
  #keep(places: readonly number[], firstComplete: number): number {
    const kept = (all: readonly number[]): number[] =>
      places.map((at) => all[at] as number).concat(all.slice(firstComplete));
    this.#revisions = kept(this.#revisions);
    this.#timesUs = kept(this.#timesUs);
    this.#keyframes = places.length;
    const frames = this.#revisions.slice(0, places.length + 1);
    const completeFrom = frames.at(-1) as number;
    let keyframeBytes = 0;
    this.bytes = 0;
    for (const versions of this.#changed) {
      const { key } = versions[0] as KeyValue;
      dropHiddenVersions(versions, frames);
      if (versions.length <= 1) this.#changed.delete(versions);
      if (versions.length === 0) this.#keys.delete(key);
      for (let at = 1; at < versions.length; at++) {
        const next = versions[at] as KeyValue;
        const bytes = sampledBytes(versions[at - 1] as KeyValue, next);
        this.bytes += bytes;
        if (next.modRevision <= completeFrom) keyframeBytes += bytes;
      }
    }
    return keyframeBytes;
  }

  #kept(at: number): KeptRevision {
    return { revision: this.#revisions[at] as number, timeUs: this.#timesUs[at] as number };
  }
}

/** Keeps the versions that one of the revisions in `frames` shows, and all after the last of them. */
function dropHiddenVersions(history: KeyValue[], frames: readonly number[]): void {
  let kept = 0;
  for (let at = 0; at < history.length; at++) {
    const version = history[at] as KeyValue;
    const frame = frames[lastAtMost(frames, version.modRevision - 1) + 1];
    const next = history[at + 1];
    if (frame !== undefined && next !== undefined && next.modRevision <= frame) continue;
    if (!isDeletion(version) || (kept > 0 && !isDeletion(history[kept - 1] as KeyValue))) history[kept++] = version;
  }
  history.length = kept;
}

/** The index of the last of the sorted numbers that is at most `limit`, or -1. */
function lastAtMost(numbers: readonly number[], limit: number): number {
  let low = 0;
  for (let high = numbers.length; low < high;) {
    const middle = (low + high) >>> 1;
    if ((numbers[middle] as number) > limit) high = middle;
    else low = middle + 1;
  }
  return low - 1;
}

/** The index of the version that a revision shows, or -1. */
export function lastVersionAt(history: readonly KeyValue[], revision: number): number {
  let low = 0;
  for (let high = history.length; low < high;) {
    const middle = (low + high) >>> 1;
    if ((history[middle] as KeyValue).modRevision > revision) high = middle;
    else low = middle + 1;
  }
  return low - 1;
}
