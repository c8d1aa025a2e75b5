// Values by key, in memory. With a database it saves each change in the background, and takes over the changes of other
// tabs.
import type { Table } from '../../../lab-cluster/host/browser/indexed-database.ts';
import { EventEmitter } from '../values/api-values.ts';
import { pageTable, type Row, readRows, swapRows } from './database.ts';
import { problemOf, type StorageProblem } from './storage-problem.ts';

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
  /**
   * The browser's message for each row that it cannot read. Such a row is never replaced, because a later read may
   * succeed.
   */
  readonly #unreadable = new Map<string, string>();
  /**
   * When the latest read or write of each key began. The result of a large or repeated read can come after later ones.
   */
  readonly #knownAt = new Map<string, number>();
  readonly #writes = new Map<Promise<void>, readonly Row[]>();
  readonly #changes = new EventEmitter<StoreChange>();
  readonly #conflicts = new EventEmitter<StoreChange>();
  readonly #problems = new EventEmitter<void>();
  #database: Table | undefined;
  #otherTabs: BroadcastChannel | undefined;
  #clock = 0;
  #failure: StorageProblem | undefined;
  #problem: StorageProblem | undefined;
  #retry: ReturnType<typeof setTimeout> | undefined;

  readonly onDidChange = this.#changes.event;
  /** This tab has replaced a value that another tab wrote at the same time. `before` is that value. */
  readonly onConflict = this.#conflicts.event;
  readonly onDidChangeProblem = this.#problems.event;

  /** Why some changes are not saved. */
  get problem(): StorageProblem | undefined {
    return this.#problem;
  }

  get isConnected(): boolean {
    return this.#database !== undefined;
  }

  get unreadableKeys(): readonly string[] {
    return [...this.#unreadable.keys()];
  }

  /** Loads the saved values. Without this call, or if it fails, the store works in memory. */
  async connect(): Promise<void> {
    const database = pageTable();
    try {
      this.#otherTabs = new BroadcastChannel('kubelab-page-changes');
      const loading = this.#read(database);
      // After a failed read, the next write of that key reports the conflict.
      this.#otherTabs.onmessage = ({ data }) =>
        void loading.then(() => this.#read(database, data as string[])).catch(() => undefined);
      await loading;
      this.#database = database;
    } catch (error) {
      this.#failure = problemOf(error, 'notRead');
      this.#report();
    }
  }

  /** Deletes unreadable rows. What this tab has for their keys takes their place. */
  async discard(keys: readonly string[]): Promise<void> {
    const lost = keys.filter((key) => this.#unreadable.has(key));
    await this.#database?.change((rows) => lost.map((key) => rows.delete(key)));
    for (const key of lost) {
      this.#unreadable.delete(key);
      this.#unsaved.add(key);
    }
    await this.flush();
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

  #startWrite(): void {
    if (this.#database === undefined) return;
    // A full storage rejects each transaction that adds something. So a deletion must not wait for the changes that
    // have failed.
    const isDeletion = this.#changed.size > 0 && [...this.#changed].every((key) => !this.#values.has(key));
    const keys = this.#writable(isDeletion ? this.#changed : this.#unsaved);
    this.#changed.clear();
    if (keys.length === 0) return;
    const rows = keys.map((key) => ({ key, stamp: Math.random(), value: this.#values.get(key) }));
    for (const key of keys) {
      this.#unsaved.delete(key);
      this.#knownAt.set(key, ++this.#clock);
    }
    const write = this.#write(this.#database, rows).finally(() => this.#writes.delete(write));
    this.#writes.set(write, rows);
  }

  async #write(database: Table, rows: readonly Row[]): Promise<void> {
    const keys = rows.map(({ key }) => key);
    const earlierWrites = [...this.#writes.keys()];
    const replaced = await swapRows(database, rows).catch((error: unknown) => problemOf(error, 'notWritten'));
    // The result of a write that replaced a large value can come late. This tab would take its own stamp for that of
    // another one.
    await Promise.all(earlierWrites);
    if ('type' in replaced) {
      // The next change tries these again, and so does a timer: the deletion that makes room may already have happened.
      for (const key of keys) this.#unsaved.add(key);
      clearTimeout(this.#retry);
      this.#retry = setTimeout(() => this.#startWrite(), RETRY_MS);
      this.#failure = replaced;
      // A row that has become unreadable would fail each later write too.
      await this.#read(database, keys).catch(() => undefined);
      return this.#report();
    }
    if (this.#writable(this.#unsaved).length === 0) this.#failure = undefined;
    this.#report();
    this.#startWrite();
    this.#otherTabs?.postMessage(keys);
    for (const [index, { key, stamp }] of rows.entries()) {
      const earlier = replaced[index];
      if (earlier && earlier.stamp !== this.#stamps.get(key)) this.#conflicts.fire({ key, before: earlier.value });
      this.#stamps.set(key, stamp);
    }
  }

  #writable(keys: ReadonlySet<string>): readonly string[] {
    return [...keys].filter((key) => !this.#unreadable.has(key));
  }

  /** A key that this tab writes meanwhile keeps its value, and that write reports the conflict. */
  async #read(database: Table, keys?: readonly string[]): Promise<void> {
    const read = ++this.#clock;
    const rows = await readRows(database, keys);
    for (const key of keys ?? rows.keys()) {
      if ((this.#knownAt.get(key) ?? 0) > read) continue;
      const row = rows.get(key);
      this.#knownAt.set(key, read);
      if (row instanceof Error) {
        this.#unreadable.set(key, row.message);
        continue;
      }
      // This tab's change was made without the saved value, and must not replace it.
      if (row !== undefined && this.#unsaved.has(key)) continue;
      if (this.#unreadable.delete(key)) queueMicrotask(() => this.#startWrite());
      if (this.#unsaved.has(key) || [...this.#writes.values()].flat().some((written) => written.key === key)) continue;
      if (row !== undefined) this.#stamps.set(key, row.stamp);
      this.#put(key, row?.value);
    }
    this.#report();
  }

  #report(): void {
    const [cause] = this.#unreadable.values();
    const failure = !this.isConnected || this.#writable(this.#unsaved).length > 0 ? this.#failure : undefined;
    const problem =
      failure ??
      (cause === undefined ? undefined : ({ type: 'unreadableRows', cause, keys: this.unreadableKeys } as const));
    if (JSON.stringify(problem) === JSON.stringify(this.#problem)) return;
    this.#problem = problem;
    this.#problems.fire();
  }
}
