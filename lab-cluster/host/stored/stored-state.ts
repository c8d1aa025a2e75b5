// Saves a running cluster as a list of records: the first has everything, and each save adds one with the changes.
// Changed files of volumes have records of their own, which come before that of their save.
import { isEqual } from '../../clients/kubectl/values.ts';
import { savedBytes, type SavedState, type VolumeChange, volumeChanges } from '../../index.ts';
import type { Platform } from '../pace.ts';
import type { SavedFile } from '../saved-folder-types.ts';
import type { StateSource } from '../saver.ts';
import { isStorageFull, type RecordFolder, storageProblem } from './record-folder.ts';

export const STATE = 'state';
export const FORMAT = 2;
/** For changes that no answer waits for. A tab that closes gets no time for a last save. */
const SAVE_EVERY_MS = 2_000;
const REWRITE_FROM_CHARACTERS = 2 * 1024 * 1024;

/** A record is the JSON of this. */
export type StoredRecord = StoredBatch | StoredChange;

interface Numbered {
  readonly format: number;
  /** Its index in the list. */
  readonly batch: number;
}

interface StoredChange extends Numbered {
  readonly change: VolumeChange;
}

export interface StoredBatch extends Numbered, Omit<SavedState, 'files' | 'volumes'> {
  /** Absent if they have not changed. */
  readonly files?: SavedState['files'];
}

/** What the list holds. */
interface Written {
  readonly source: StateSource;
  readonly last: SavedState;
  readonly records: number;
  readonly characters: number;
  /** A new list would have about this many characters besides the files of volumes. */
  readonly otherCharacters: number;
}

export class StoredState implements SavedFile {
  problem: string | undefined;
  readonly #folder: RecordFolder;
  readonly #platform: Platform;
  readonly #report: (message: string) => void;
  readonly #waiting: ((problem: string | undefined) => void)[] = [];
  #source: StateSource | undefined;
  #written: Written | undefined;
  #isTouched = false;
  #isSaving = false;
  #cancelTimer: (() => void) | undefined;
  #closing: Promise<void> | undefined;

  constructor(folder: RecordFolder, platform: Platform, report: (message: string) => void) {
    this.#folder = folder;
    this.#platform = platform;
    this.#report = report;
    this.#saveRegularly();
  }

  follow(source: StateSource): void {
    this.#source = source;
    this.touch();
  }

  touch(): void {
    this.#isTouched = true;
  }

  afterSave(act: (problem: string | undefined) => void): void {
    if (!this.#isSaving && (!this.#hasChanges || this.problem !== undefined)) return act(this.problem);
    this.#waiting.push(act);
    void this.#save();
  }

  close(): Promise<void> {
    this.#cancelTimer?.();
    this.touch();
    return (this.#closing ??= new Promise((resolve) => this.afterSave(resolve)).then(() => {
      this.#source = undefined;
      return this.#folder.close();
    }));
  }

  get #hasChanges(): boolean {
    return (
      this.#source !== undefined && (this.#isTouched || this.#source.revision !== this.#written?.last.etcd.revision)
    );
  }

  #saveRegularly(): void {
    this.#cancelTimer = this.#platform.after(SAVE_EVERY_MS, () => {
      void this.#save();
      this.#saveRegularly();
    });
  }

  async #save(): Promise<void> {
    if (this.#isSaving) return;
    this.#isSaving = true;
    // The present slice of the simulation ends first, so that all its answers share the write.
    await Promise.resolve();
    do {
      const waiting = this.#waiting.splice(0);
      if (this.#hasChanges) await this.#write().catch((error: unknown) => this.#fail(error));
      for (const act of waiting) act(this.problem);
    } while (this.#waiting.length > 0);
    this.#isSaving = false;
  }

  async #write(): Promise<void> {
    const source = this.#source;
    if (source === undefined) return;
    const log = this.#written?.source === source && !isOutgrown(this.#written) ? this.#written : undefined;
    const changes = source.save(log?.last.etcd.revision);
    // A backup that was restored has another generation.
    const before =
      changes?.etcd.whole === false && changes.etcd.generation === log?.last.etcd.generation ? log : undefined;
    const state = before === undefined && changes?.etcd.whole === false ? source.save() : changes;
    if (state === undefined) return;
    this.#isTouched = false;
    const from = before?.records ?? 0;
    const values = recordsOf(state, before?.last, from);
    await this.#folder.write([{ name: STATE, from, values }]);
    const characters = values.reduce((sum, text) => sum + text.length, before?.characters ?? 0);
    const otherCharacters = before?.otherCharacters ?? characters - savedBytes(state.volumes);
    this.#written = { source, last: state, records: from + values.length, characters, otherCharacters };
    if (this.problem === undefined) return;
    this.problem = undefined;
    this.#report("the cluster is saved in the browser's storage again, and accepts writes");
  }

  /** The next attempt replaces the list, which may free enough space. */
  #fail(error: unknown): void {
    const isFirst = this.problem === undefined;
    this.#written = undefined;
    this.problem = isStorageFull(error)
      ? 'etcdserver: mvcc: database space exceeded'
      : `the cluster cannot be saved: ${storageProblem(error)}`;
    if (isFirst) this.#report(`the cluster cannot be saved, and refuses writes until it can: ${storageProblem(error)}`);
  }
}

/** True if most of the list is data that later changes have replaced. */
function isOutgrown({ characters, otherCharacters, last }: Written): boolean {
  const needed = Math.max(0, otherCharacters + savedBytes(last.volumes));
  return characters >= needed + Math.max(REWRITE_FROM_CHARACTERS, needed);
}

/** The records of one save. `from` is the index of the first. */
function recordsOf(
  { files, volumes, ...rest }: SavedState,
  earlier: SavedState | undefined,
  from: number,
): readonly string[] {
  const texts: string[] = [];
  const add = (content: Omit<StoredBatch, keyof Numbered> | Omit<StoredChange, keyof Numbered>): void =>
    void texts.push(JSON.stringify({ format: FORMAT, batch: from + texts.length, ...content }));
  for (const change of volumeChanges(earlier?.volumes ?? {}, volumes)) add({ change });
  add({ ...rest, ...(!isEqual(files, earlier?.files) && { files }) });
  return texts;
}
