// The multi-version store: it holds every key at every revision since the last compaction. It uses no clock and no
// network.
// Models server/storage/mvcc: a tree of keys with their versions, and a list of all events in revision order.
import type { Context } from '../../base/sim/sim.ts';
import {
  type EtcdError,
  type EtcdReply,
  type KeyValue,
  type LeaseId,
  type RangeResult,
  COMPACTED,
  FUTURE_REVISION,
  isDeletion,
  LAST_KEY,
} from './api.ts';
import { OrderedMap } from './ordered-map.ts';

/** One change of a transaction. The store assigns the revision. */
export type Change =
  | { readonly type: 'put'; readonly key: string; readonly value: unknown; readonly lease: LeaseId }
  | { readonly type: 'delete'; readonly key: string };

export interface RangeOptions {
  readonly revision?: number;
  readonly limit?: number;
}

/** The versions of a key, oldest first. Never empty. */
type KeyHistory = KeyValue[];

/** Writes the revision into a new value. The store calls it once, before the value can be read. */
export type Stamp = (value: unknown, revision: number) => void;

/**
 * Binary search for the first element for which `isAfter` is true. It must be true for all elements after that one as
 * well.
 */
function firstIndex<T>(items: readonly T[], isAfter: (item: T) => boolean): number {
  let low = 0;
  let high = items.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (isAfter(items[middle] as T)) high = middle;
    else low = middle + 1;
  }
  return low;
}

export class MvccStore {
  readonly #stamp: Stamp;
  readonly #keys = new OrderedMap<KeyHistory>();
  /** Every version written since the last compaction, in revision order. */
  #events: KeyValue[] = [];
  /** Time at which each revision was committed. The first element belongs to the revision `#firstTimed`. */
  #timesUs: number[] = [0];
  #firstTimed = 1;
  #revision = 1;
  #compactRevision = 0;

  constructor(stamp: Stamp) {
    this.#stamp = stamp;
  }

  get revision(): number {
    return this.#revision;
  }

  /** The last compacted revision. Older revisions can no longer be read. */
  get compactRevision(): number {
    return this.#compactRevision;
  }

  /** The newest version of a key, or undefined when it is absent. */
  get(key: string): KeyValue | undefined {
    const newest = this.#keys.get(key)?.at(-1);
    return newest === undefined || isDeletion(newest) ? undefined : newest;
  }

  /** Reads the keys in [start, end) in order, at the newest or at an older revision. */
  range(start: string, end: string | undefined, options: RangeOptions = {}): EtcdReply<RangeResult> {
    const revision = options.revision ?? 0;
    const refused = revision > 0 ? this.#refuse(revision) : undefined;
    if (refused !== undefined) return { ok: false, error: refused };
    const read = (history: KeyHistory): KeyValue | undefined =>
      revision > 0 ? versionAt(history, revision) : history.at(-1);
    if (end === undefined) {
      const history = this.#keys.get(start);
      const found = history === undefined ? undefined : read(history);
      const items = found === undefined || isDeletion(found) ? [] : [found];
      return { ok: true, value: { revision: this.#revision, items, count: items.length } };
    }
    const limit = options.limit ?? 0;
    const items: KeyValue[] = [];
    let count = 0;
    this.#keys.forRange(start, end, (history) => {
      const found = read(history);
      if (found === undefined || isDeletion(found)) return;
      count++;
      if (limit === 0 || items.length < limit) items.push(found);
    });
    return { ok: true, value: { revision: this.#revision, items, count } };
  }

  /** The newest version of every existing key, in no particular order. */
  newest(): KeyValue[] {
    const found: KeyValue[] = [];
    for (const [, versions] of this.#keys.entries()) {
      const version = versions.at(-1);
      if (version !== undefined && !isDeletion(version)) found.push(version);
    }
    return found;
  }

  /** Fills an unused store with the keys that another store had at a revision. Older revisions count as compacted. */
  load(versions: readonly KeyValue[], revision: number, nowUs: number): void {
    for (const version of versions) this.#keys.set(version.key, [version]);
    // A store that was never compacted began at revision 1.
    this.#revision = Math.max(1, revision);
    this.#compactRevision = revision;
    this.#firstTimed = this.#revision;
    this.#timesUs = [nowUs];
  }

  /** Adds a version of the present or the next revision, as another store has written it. Call this after `load`. */
  replay(version: KeyValue, committedUs: number): void {
    if (version.modRevision > this.#revision) this.#timesUs.push(committedUs);
    this.#revision = version.modRevision;
    this.#events.push(version);
    const history = this.#keys.get(version.key);
    if (history !== undefined) history.push(version);
    else this.#keys.set(version.key, [version]);
  }

  /** An independent store with the same history. The versions are immutable, so both share them. */
  copy(): MvccStore {
    const copy = new MvccStore(this.#stamp);
    for (const [key, versions] of this.#keys.entries()) copy.#keys.set(key, versions.slice());
    copy.#events = this.#events.slice();
    copy.#timesUs = this.#timesUs.slice();
    copy.#firstTimed = this.#firstTimed;
    copy.#revision = this.#revision;
    copy.#compactRevision = this.#compactRevision;
    return copy;
  }

  /** All stored versions of a key, oldest first. */
  history(key: string): readonly KeyValue[] {
    return this.#keys.get(key) ?? [];
  }

  /** The version that a put or deletion replaced. Undefined if the key was absent, or if that version is compacted. */
  before({ key, version, modRevision }: KeyValue): KeyValue | undefined {
    if (version === 1) return undefined;
    const history = this.#keys.get(key) ?? [];
    // Most callers ask about the newest version.
    const previous = history.at(-2);
    const isNewest = history.at(-1)?.modRevision === modRevision && previous?.modRevision !== modRevision;
    return isNewest ? previous : versionAt(history, modRevision - 1);
  }

  /** All stored versions, in the order of their keys. */
  versions(): readonly KeyValue[] {
    const found: KeyValue[] = [];
    this.#keys.forRange('', LAST_KEY, (history) => {
      for (const version of history) found.push(version);
    });
    return found;
  }

  /** Applies the changes of one transaction as one new revision. Changes without effect create no revision. */
  commit(changes: readonly Change[], nowUs: number, commit: Context): readonly KeyValue[] {
    const revision = this.#revision + 1;
    const written: KeyValue[] = [];
    for (const change of changes) {
      const version =
        change.type === 'put' ? this.#put(change, revision, commit) : this.#delete(change.key, revision, commit);
      if (version !== undefined) written.push(version);
    }
    if (written.length === 0) return written;
    this.#revision = revision;
    for (const version of written) this.#events.push(version);
    this.#timesUs.push(nowUs);
    return written;
  }

  /** Everything written at `revision` or later, in order. Fails when a part of it has been compacted. */
  eventsFrom(revision: number): EtcdReply<readonly KeyValue[]> {
    if (revision <= this.#compactRevision) return { ok: false, error: this.#compacted() };
    return { ok: true, value: this.#events.slice(firstIndex(this.#events, (event) => event.modRevision >= revision)) };
  }

  /** Drops all versions that are visible only at revisions below `revision`. */
  compact(revision: number): EtcdReply<number> {
    if (revision <= this.#compactRevision) return { ok: false, error: this.#compacted() };
    if (revision > this.#revision) return { ok: false, error: { reason: 'future', message: FUTURE_REVISION } };
    const dropped = firstIndex(this.#events, (event) => event.modRevision > revision);
    const touched = new Set<string>();
    for (let i = 0; i < dropped; i++) touched.add((this.#events[i] as KeyValue).key);
    for (const key of touched) this.#prune(key, revision);
    this.#events = this.#events.slice(dropped);
    this.#timesUs = this.#timesUs.slice(revision - this.#firstTimed);
    this.#firstTimed = revision;
    this.#compactRevision = revision;
    return { ok: true, value: touched.size };
  }

  /** Virtual time at which a revision was committed. Undefined for compacted and future revisions. */
  timeOf(revision: number): number | undefined {
    return this.#timesUs[revision - this.#firstTimed];
  }

  /** The newest revision that existed at a given time, but at least the oldest one that is still stored. */
  revisionAt(timeUs: number): number {
    const later = firstIndex(this.#timesUs, (time) => time > timeUs);
    return Math.max(this.#firstTimed, this.#firstTimed + later - 1);
  }

  #put(change: Change & { type: 'put' }, revision: number, commit: Context): KeyValue {
    const { value, lease } = change;
    this.#stamp(value, revision);
    const history = this.#keys.get(change.key);
    const previous = history?.at(-1);
    // All versions of a key share one string, because the key takes more memory than the rest of a version.
    const key = previous?.key ?? change.key;
    const alive = previous !== undefined && !isDeletion(previous);
    const createRevision = alive ? previous.createRevision : revision;
    const written: KeyValue = {
      key,
      value,
      createRevision,
      modRevision: revision,
      version: alive ? previous.version + 1 : 1,
      lease,
      commit,
    };
    if (history !== undefined) history.push(written);
    else this.#keys.set(key, [written]);
    return written;
  }

  #delete(key: string, revision: number, commit: Context): KeyValue | undefined {
    const history = this.#keys.get(key);
    const previous = history?.at(-1);
    if (history === undefined || previous === undefined || isDeletion(previous)) return undefined;
    const tombstone: KeyValue = {
      key: previous.key,
      value: undefined,
      createRevision: 0,
      modRevision: revision,
      version: 0,
      lease: 0,
      commit,
    };
    history.push(tombstone);
    return tombstone;
  }

  #prune(key: string, revision: number): void {
    const history = this.#keys.get(key);
    if (history === undefined) return;
    const after = firstIndex(history, (version) => version.modRevision > revision);
    const last = history[after - 1];
    const keepFrom = last === undefined || isDeletion(last) ? after : after - 1;
    if (keepFrom === 0) return;
    if (keepFrom < history.length) this.#keys.set(key, history.slice(keepFrom));
    else this.#keys.delete(key);
  }

  #refuse(revision: number): EtcdError | undefined {
    if (revision < this.#compactRevision) return this.#compacted();
    if (revision > this.#revision) return { reason: 'future', message: FUTURE_REVISION };
    return undefined;
  }

  #compacted(): EtcdError {
    return { reason: 'compacted', message: COMPACTED, compactRevision: this.#compactRevision };
  }
}

function versionAt(versions: KeyHistory, revision: number): KeyValue | undefined {
  const newest = versions.at(-1);
  if (newest !== undefined && newest.modRevision <= revision) return newest;
  return versions[firstIndex(versions, (version) => version.modRevision > revision) - 1];
}
