// Values by key, in memory. With a database it saves each change in the background, and takes over the changes of other tabs.
import { EventEmitter } from '../values/api-values.ts';
import { openDatabase, readAllRows, readRows, type Row, swapRows } from './database.ts';

const ADVICE = 'You can continue, but download your files and export your progress before you close this tab.';
const BLOCKED = `This browser does not let the page save anything. ${ADVICE}`;
const FULL = `The browser's storage is full, so new changes are not saved. ${ADVICE}`;
const RETRY_MS = 5000;

export interface StoreChange {
  readonly key: string;
  readonly before: unknown;
}

export class Store {
  readonly #values = new Map<string, unknown>();
  /** Those of the rows that this tab has read or written last. */
  readonly #stamps = new Map<string, number>();
  readonly #unsaved = new Set<string>();
  /** Those of the unsaved keys that have changed since the last write began. */
  readonly #changed = new Set<string>();
  readonly #writes = new Map<Promise<void>, readonly Row[]>();
  readonly #changes = new EventEmitter<StoreChange>();
  readonly #conflicts = new EventEmitter<StoreChange>();
  readonly #problems = new EventEmitter<void>();
  #database: IDBDatabase | undefined;
  #otherTabs: BroadcastChannel | undefined;
  #problem: string | undefined;
  #retry: ReturnType<typeof setTimeout> | undefined;

  readonly onDidChange = this.#changes.event;
  /** This tab has replaced a value that another tab wrote at the same time. `before` is that value. */
  readonly onConflict = this.#conflicts.event;
  readonly onDidChangeProblem = this.#problems.event;

  /** Why changes are not saved, as sentences for the user. */
  get problem(): string | undefined {
    return this.#problem;
  }

  /** Loads the saved values. Without this call, or if it fails, the store works in memory. */
  async connect(): Promise<void> {
    try {
      const database = await openDatabase();
      this.#otherTabs = new BroadcastChannel('kubelab-page-changes');
      this.#otherTabs.onmessage = ({ data }) => void this.#readAgain(database, data as string[]).catch(() => this.#report(BLOCKED));
      for (const row of await readAllRows(database)) this.#take(row.key, row);
      this.#database = database;
    } catch (error) {
      this.#report(problemOf(error));
    }
  }

  get(key: string): unknown {
    return this.#values.get(key);
  }

  keys(prefix: string): string[] {
    return [...this.#values.keys()].filter((key) => key.startsWith(prefix));
  }

  /** Undefined deletes the key. Changes in one synchronous run are saved together or not at all. */
  set(key: string, value: unknown): void {
    if (this.#database !== undefined) {
      this.#unsaved.add(key);
      this.#changed.add(key);
    }
    queueMicrotask(() => this.#changed.size > 0 && this.#startWrite());
    this.#put(key, value);
  }

  /** Resolves when all changes are saved, or have failed. */
  async flush(): Promise<void> {
    this.#startWrite();
    while (this.#writes.size > 0) await Promise.all(this.#writes.keys());
  }

  #put(key: string, value: unknown): void {
    const before = this.#values.get(key);
    if (value === undefined) this.#values.delete(key);
    else this.#values.set(key, value);
    if (before !== value) this.#changes.fire({ key, before });
  }

  #take(key: string, row: Row | undefined): void {
    if (row !== undefined) this.#stamps.set(key, row.stamp);
    this.#put(key, row?.value);
  }

  #startWrite(): void {
    if (this.#database === undefined || this.#unsaved.size === 0) return;
    // A full storage rejects each transaction that adds something. So a deletion must not wait for the changes that have failed.
    const isDeletion = this.#changed.size > 0 && [...this.#changed].every((key) => !this.#values.has(key));
    const keys = [...(isDeletion ? this.#changed : this.#unsaved)];
    const rows = keys.map((key) => ({ key, stamp: Math.random(), value: this.#values.get(key) }));
    for (const key of keys) this.#unsaved.delete(key);
    this.#changed.clear();
    const write = this.#write(this.#database, rows).finally(() => this.#writes.delete(write));
    this.#writes.set(write, rows);
  }

  async #write(database: IDBDatabase, rows: readonly Row[]): Promise<void> {
    const replaced = await swapRows(database, rows).catch(problemOf);
    if (typeof replaced === 'string') {
      // The next change tries these again, and so does a timer: the deletion that makes room may already have happened.
      for (const { key } of rows) this.#unsaved.add(key);
      clearTimeout(this.#retry);
      this.#retry = setTimeout(() => this.#startWrite(), RETRY_MS);
      return this.#report(replaced);
    }
    if (this.#unsaved.size === 0) this.#report(undefined);
    else this.#startWrite();
    this.#otherTabs?.postMessage(rows.map(({ key }) => key));
    for (const [index, { key, stamp }] of rows.entries()) {
      const earlier = replaced[index];
      if (earlier !== undefined && earlier.stamp !== this.#stamps.get(key)) this.#conflicts.fire({ key, before: earlier.value });
      this.#stamps.set(key, stamp);
    }
  }

  /** A key that this tab is about to write keeps its value, and that write reports the conflict. */
  async #readAgain(database: IDBDatabase, keys: readonly string[]): Promise<void> {
    const rows = await readRows(database, keys);
    const writing = new Set([...this.#writes.values()].flat().map(({ key }) => key));
    for (const [index, key] of keys.entries()) if (!writing.has(key) && !this.#unsaved.has(key)) this.#take(key, rows[index]);
  }

  #report(problem: string | undefined): void {
    if (problem === this.#problem) return;
    this.#problem = problem;
    this.#problems.fire();
  }
}

function problemOf(error: unknown): string {
  return error instanceof DOMException && error.name === 'QuotaExceededError' ? FULL : BLOCKED;
}
