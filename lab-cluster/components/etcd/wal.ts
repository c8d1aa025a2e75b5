// The write-ahead log on a member's disk: a header and the entries, each with a checksum. Models server/storage/wal.
// Simplified: records are objects, so a checksum covers only a record's numbers, and damage changes the checksum.
import type { HardState, SnapshotMeta, StoredState } from './raft/types.ts';
import type { LogEntry, LogSnapshot, LogWrite, Proposal } from './log.ts';

/** `torn`: only the last record was damaged, and is dropped. No member had acknowledged it. */
export type WalCheck = 'intact' | 'torn' | 'corrupt';

export class WriteAheadLog {
  /** A snapshot from the leader that is on disk, but has not replaced the state machine yet. */
  snapshot: LogSnapshot | undefined;
  #hardState: HardState;
  #base: SnapshotMeta;
  #entries: LogEntry[] = [];
  #checksums: number[] = [];
  /** Written, but not yet flushed. A crash loses it. */
  #unsynced: LogWrite | undefined;

  constructor({ hardState, base }: StoredState<never>) {
    this.#hardState = hardState;
    this.#base = base;
  }

  get stored(): StoredState<Proposal> {
    return { hardState: this.#hardState, base: this.#base, entries: this.#entries };
  }

  get term(): number {
    return this.#hardState.term;
  }

  get baseIndex(): number {
    return this.#base.index;
  }

  write(write: LogWrite): void {
    this.#unsynced = write;
  }

  sync(): void {
    const write = this.#unsynced;
    this.#unsynced = undefined;
    if (write !== undefined) this.#store(write);
  }

  /** Drops the entries that the state machine contains. */
  compact(base: SnapshotMeta): void {
    const dropped = base.index - this.#base.index;
    this.#entries = this.#entries.slice(dropped);
    this.#checksums = this.#checksums.slice(dropped);
    this.#base = base;
  }

  /** A crash during a write leaves its first records and half of the next one. */
  tear(random: (limit: number) => number): void {
    const write = this.#unsynced;
    if (write !== undefined && write.snapshot === undefined)
      this.#store({ ...write, entries: write.entries.slice(0, random(write.entries.length)) });
    const half: LogEntry = { index: this.#base.index + this.#entries.length + 1, term: this.term, value: undefined };
    this.#entries.push(half);
    this.#checksums.push(checksumOf(half) ^ (1 << random(30)));
  }

  /**
   * Reads all records after a start, and repairs the end of the file. A bad sector flips a bit in the middle of what is
   * read.
   */
  recover({ hasBadSector }: { readonly hasBadSector: boolean }): WalCheck {
    this.#unsynced = undefined;
    const records = [this.#base, ...this.#entries];
    const read = [checksumOf(this.#base), ...this.#checksums];
    const middle = (read.length - 1) >> 1;
    if (hasBadSector) read[middle] = (read[middle] as number) ^ 1;
    const damaged = records.findIndex((record, at) => checksumOf(record) !== read[at]);
    if (damaged < 0) return 'intact';
    if (damaged === 0 || damaged < records.length - 1) return 'corrupt';
    this.#entries.pop();
    this.#checksums.pop();
    return 'torn';
  }

  #store({ hardState, snapshot, entries }: LogWrite): void {
    this.#hardState = hardState;
    if (snapshot !== undefined) {
      const { index, term, membership } = snapshot;
      this.snapshot = snapshot;
      this.#base = { index, term, membership };
      this.#entries = [];
      this.#checksums = [];
    }
    for (const entry of entries) {
      const at = entry.index - this.#base.index - 1;
      if (at < this.#entries.length) this.#entries.length = this.#checksums.length = at;
      this.#entries.push(entry);
      this.#checksums.push(checksumOf(entry));
    }
  }
}

function checksumOf({ index, term }: { readonly index: number; readonly term: number }): number {
  return Math.imul(index ^ Math.imul(term, 0x01000193), 0x85ebca6b) >>> 2;
}
