// A member's log in memory, with the marks that say how much of it is written, committed and applied.
import { invariant } from '../../../base/sim/invariant.ts';
import type { Entry, Membership, SnapshotMeta, StoredState } from './types.ts';

export const NONE: readonly never[] = [];

export class RaftLog<V> {
  base: SnapshotMeta;
  lastIndex: number;
  commit: number;
  applied: number;
  /** The last entry that the host was asked to write. */
  written: number;
  /** The last entry that is known to be on disk. */
  durable: number;
  /** The members at the commit index. */
  membership: Membership;
  #entries: Entry<V>[] = [];
  /** The entries that change the members. */
  #changes: Entry<V>[] = [];

  constructor({ base, entries, hardState, applied = base.index }: StoredState<V>) {
    this.base = base;
    this.membership = base.membership;
    this.lastIndex = this.commit = base.index;
    this.applied = applied;
    for (const entry of entries) this.push(entry);
    this.written = this.durable = this.lastIndex;
    invariant(applied >= base.index && applied <= this.lastIndex, () => 'the applied index is outside the stored log');
    this.commitTo(Math.max(applied, Math.min(hardState.commit, this.lastIndex)));
  }

  get lastTerm(): number {
    return this.termAt(this.lastIndex);
  }

  /** The index of the last membership change in the log, or 0. */
  get lastChangeIndex(): number {
    return this.#changes.at(-1)?.index ?? 0;
  }

  at(index: number): Entry<V> | undefined {
    return index > this.base.index ? this.#entries[index - this.base.index - 1] : undefined;
  }

  /** Returns -1 for an entry that is compacted or does not exist yet. */
  termAt(index: number): number {
    return index === this.base.index ? this.base.term : (this.at(index)?.term ?? -1);
  }

  /** Both ends are included. */
  slice(first: number, last: number): readonly Entry<V>[] {
    return first > last ? NONE : this.#entries.slice(first - this.base.index - 1, last - this.base.index);
  }

  push(entry: Entry<V>): void {
    invariant(entry.index === this.lastIndex + 1, () => 'the log has a gap');
    this.#entries.push(entry);
    this.lastIndex++;
    if (entry.membership === undefined) return;
    // A leader proposes a change only after the previous one is committed. A crash can lose the commit index, but not
    // this proof.
    this.commitTo(this.lastChangeIndex);
    this.#changes.push(entry);
  }

  /** Adds a leader's entries. An entry with another term removes the old one and all after it. */
  merge(entries: readonly Entry<V>[]): void {
    for (const entry of entries) {
      if (entry.index <= this.lastIndex) {
        if (entry.index <= this.base.index || this.termAt(entry.index) === entry.term) continue;
        this.#truncateAfter(entry.index - 1);
      }
      this.push(entry);
    }
  }

  commitTo(index: number): void {
    if (index <= this.commit) return;
    if (this.#changes.length > 0 && this.lastChangeIndex > this.commit) this.membership = this.#membershipAt(index);
    this.commit = index;
  }

  /**
   * The last index up to `index` whose term is at most `term`. With it, a leader skips a whole term of conflicts in one
   * round trip.
   */
  lastPossibleMatch(index: number, term: number): number {
    let candidate = Math.min(index, this.lastIndex);
    while (this.termAt(candidate) > term) candidate--;
    return candidate;
  }

  metaAt(index: number): SnapshotMeta {
    invariant(
      index >= this.base.index && index <= this.applied,
      () => 'a snapshot must end at an applied entry that is still in the log',
    );
    return { index, term: this.termAt(index), membership: this.#membershipAt(index) };
  }

  compact(index: number): void {
    const base = this.metaAt(index);
    this.#entries = this.#entries.slice(index - this.base.index);
    this.#changes = this.#changes.filter((entry) => entry.index > index);
    this.base = base;
  }

  /** Replaces the log with a leader's snapshot. */
  reset({ index, term, membership }: SnapshotMeta): void {
    this.base = { index, term, membership };
    this.membership = membership;
    this.#entries = [];
    this.#changes = [];
    this.lastIndex = this.commit = index;
    this.written = this.durable = 0;
  }

  #membershipAt(index: number): Membership {
    return this.#changes.findLast((entry) => entry.index <= index)?.membership ?? this.base.membership;
  }

  #truncateAfter(index: number): void {
    invariant(index >= this.commit, () => 'a leader contradicts a committed entry');
    this.#entries.length = index - this.base.index;
    this.#changes = this.#changes.filter((entry) => entry.index <= index);
    this.lastIndex = index;
    this.written = Math.min(this.written, index);
    this.durable = Math.min(this.durable, index);
  }
}
