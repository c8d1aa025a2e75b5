// A file with the state of a cluster: the first batch has everything, and every flush adds a batch with the changes.
import { closeSync, constants, fdatasync, fstatSync, openSync, rmSync, writeSync } from 'node:fs';
import path from 'node:path';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { isDeepStrictEqual, promisify } from 'node:util';
import { savedBytes, type SavedState, volumeChanges } from '../../../index.ts';
import { flushDirectory, renameOver } from './durable-files.ts';
import { encodeBatch, encodeHead, encodeVolumeChange, type StateHead } from './state-format.ts';
import type { LogEnd } from './state-lines.ts';

const REWRITE_FROM_BYTES = 8 * 1024 * 1024;
/** After such a line, the simulation gets a turn. */
const LONG_LINE_BYTES = 256 * 1024;
const flush = promisify(fdatasync);

export class StateLog {
  readonly #file: number;
  #path: string;
  #isOpen = true;
  #bytes = 0;
  /** A new file would have about this many bytes besides the files of volumes. */
  #otherBytes = 0;
  #batches = 0;
  #revision = 0;
  /** As of the last batch. */
  #volumes: SavedState['volumes'] = {};
  #generation: number | undefined;
  /** The leases and files in the last batch that had them, as JSON. */
  #leases = '';
  #files: SavedState['files'] | undefined;

  /** Resolves when the whole state is on disk. The simulation continues in the meantime. */
  static async create(file: string, head: StateHead, state: SavedState): Promise<StateLog> {
    // Always create a new file, because another log may still write to the old one.
    rmSync(file, { force: true });
    const log = new StateLog(file, 'wx');
    try {
      log.#write(encodeHead(head));
      for (const line of log.#encode(state)) {
        log.#write(line);
        await nextTurn();
      }
      await flush(log.#file);
    } catch (error) {
      log.close();
      throw error;
    }
    log.putOffRewrite();
    log.#revision = state.etcd.revision;
    log.#generation = state.etcd.generation;
    return log;
  }

  /**
   * Adds to the file that was read up to `end`. Undefined if that is not safe: the file has changed, or others can see
   * it.
   */
  static reopen(file: string, end: LogEnd, generation: number | undefined): StateLog | undefined {
    const log = new StateLog(file, constants.O_WRONLY | constants.O_APPEND | constants.O_NOFOLLOW);
    const { size, nlink, mode } = fstatSync(log.#file);
    if (size !== end.bytes || nlink !== 1 || (process.platform !== 'win32' && (mode & 0o077) !== 0)) {
      log.close();
      return undefined;
    }
    log.#bytes = end.bytes;
    log.#otherBytes = end.otherBytes;
    log.#batches = end.batches;
    log.#revision = end.revision;
    log.#volumes = end.volumes;
    log.#generation = generation;
    return log;
  }

  private constructor(file: string, flags: string | number) {
    this.#path = file;
    this.#file = openSync(file, flags, 0o600);
  }

  /** All changes up to this etcd revision are on disk. */
  get revision(): number {
    return this.#revision;
  }

  /** False if etcd was restored from a backup since this log began. */
  isContinuedBy({ etcd }: SavedState): boolean {
    return etcd.generation === this.#generation;
  }

  /** True if most of the file is data that later changes have replaced. */
  get isOutgrown(): boolean {
    return this.#bytes > Math.max(REWRITE_FROM_BYTES, 2 * (this.#otherBytes + savedBytes(this.#volumes)));
  }

  /** Postpones the rewrite until the file is twice as long as now. */
  putOffRewrite(): void {
    this.#otherBytes = this.#bytes - savedBytes(this.#volumes);
  }

  /**
   * Resolves when the changes are on disk. After an error, do not append any more, because the content of the file is
   * uncertain.
   */
  async append(changes: SavedState): Promise<void> {
    for (const line of this.#encode(changes)) {
      this.#write(line);
      if (line.length > LONG_LINE_BYTES) await nextTurn();
    }
    await flush(this.#file);
    if (fstatSync(this.#file).nlink === 0) throw new Error(`${this.#path} was deleted or replaced by another program`);
    this.#revision = changes.etcd.revision;
  }

  /** Renames the file to `file` and replaces an existing file of that name. */
  moveTo(file: string): void {
    renameOver(this.#path, file);
    this.#path = file;
    flushDirectory(path.dirname(file));
  }

  close(): void {
    if (this.#isOpen) closeSync(this.#file);
    this.#isOpen = false;
  }

  *#encode({ timeUs, starts, files, volumes, lostFiles, etcd }: SavedState): Generator<Buffer> {
    const { term, index, revision } = etcd;
    const leasesText = JSON.stringify(etcd.leases);
    // Pushed images make these texts too long to copy for each write.
    const isSame = this.#files !== undefined && isDeepStrictEqual(files, this.#files);
    const changed = { ...(leasesText !== this.#leases && { leases: etcd.leases }), ...(!isSame && { files }) };
    this.#leases = leasesText;
    this.#files = files;
    this.#batches++;
    for (const change of volumeChanges(this.#volumes, volumes)) yield encodeVolumeChange(this.#batches, change);
    this.#volumes = volumes;
    const about = {
      batch: this.#batches,
      term,
      index,
      revision,
      timeUs,
      starts,
      ...changed,
      ...(lostFiles && { lostFiles }),
    };
    if (etcd.history === undefined) return yield* encodeBatch(about, etcd.keys);
    const { versions, ...history } = etcd.history;
    yield* encodeBatch({ ...about, history }, versions);
  }

  #write(bytes: Buffer): void {
    for (let written = 0; written < bytes.length;) written += writeSync(this.#file, bytes, written);
    this.#bytes += bytes.length;
  }
}
