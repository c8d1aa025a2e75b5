// Collects a member's work for its host, and holds back each message until the state that it promises is on disk.
import { invariant } from '../../../base/sim/invariant.ts';
import { NONE, type RaftLog } from './log.ts';
import type { MemberId, Message, Ready, Snapshot, Write } from './types.ts';

export class Outbox<V, S> {
  readonly #log: RaftLog<V>;
  #messages: Message<V, S>[] = [];
  /** Messages that wait for the running write, and for the one after it. */
  #afterWrite: Message<V, S>[] = [];
  #afterNextWrite: Message<V, S>[] = [];
  #writing = false;
  /** Term or vote have changed since the last write began, or are a part of the running write. */
  #voteChanged = false;
  #writingVote = false;
  #snapshot: Snapshot<S> | undefined;
  #snapshotWritten = false;
  #reads: { readonly token: number; readonly index: number }[] = [];

  constructor(log: RaftLog<V>) {
    this.#log = log;
  }

  voteChanged(): void {
    this.#voteChanged = true;
  }

  install(snapshot: Snapshot<S>): void {
    this.#log.reset(snapshot);
    this.#snapshot = snapshot;
    this.#snapshotWritten = false;
  }

  /**
   * Every message states the term. A leader's appends do not wait for its entries, so all disks write at the same time.
   */
  send(message: Message<V, S>): void {
    const log = this.#log;
    const promised = message.type === 'appendReply' ? message.index : 0;
    if (this.#voteChanged || promised > log.written) this.#afterNextWrite.push(message);
    else if (this.#writingVote || promised > log.durable) this.#afterWrite.push(message);
    else this.#messages.push(message);
  }

  /** The read is released when the entry at `index` is applied. */
  read(token: number, index: number): void {
    this.#reads.push({ token, index });
  }

  take(term: number, vote: MemberId): Ready<V, S> | undefined {
    const log = this.#log;
    const write = this.#takeWrite(term, vote);
    let restore: Snapshot<S> | undefined;
    if (this.#snapshot !== undefined && log.durable >= this.#snapshot.index) {
      restore = this.#snapshot;
      this.#snapshot = undefined;
      log.applied = restore.index;
    }
    const committed = log.slice(log.applied + 1, Math.min(log.commit, log.durable));
    log.applied += committed.length;
    const reads = this.#reads.length === 0 ? NONE : this.#takeReads();
    const messages = this.#messages.length === 0 ? NONE : this.#messages;
    if (messages.length > 0) this.#messages = [];
    else if (write === undefined && restore === undefined && committed.length === 0 && reads.length === 0)
      return undefined;
    return { write, messages, restore, committed, reads };
  }

  advance(): void {
    invariant(this.#writing, () => 'advance was called without a write');
    this.#writing = this.#writingVote = false;
    this.#log.durable = this.#log.written;
    if (this.#afterWrite.length === 0) return;
    for (const message of this.#afterWrite) this.#messages.push(message);
    this.#afterWrite = [];
  }

  #takeWrite(term: number, vote: MemberId): Write<V, S> | undefined {
    const log = this.#log;
    if (this.#writing || (!this.#voteChanged && log.written === log.lastIndex)) return undefined;
    const snapshot = this.#snapshotWritten ? undefined : this.#snapshot;
    const entries = log.slice(Math.max(log.written, log.base.index) + 1, log.lastIndex);
    // If a crash tears this write, the stored commit index must not cover old entries that the write was to replace.
    const commit = Math.min(log.commit, log.durable);
    log.written = log.lastIndex;
    this.#writing = this.#snapshotWritten = true;
    this.#writingVote = this.#voteChanged;
    this.#voteChanged = false;
    if (this.#afterNextWrite.length > 0) {
      this.#afterWrite = this.#afterNextWrite;
      this.#afterNextWrite = [];
    }
    return { hardState: { term, vote, commit }, snapshot, entries };
  }

  #takeReads(): readonly number[] {
    const { applied } = this.#log;
    const due = this.#reads.filter((read) => read.index <= applied);
    if (due.length > 0) this.#reads = this.#reads.filter((read) => read.index > applied);
    return due.map((read) => read.token);
  }
}
