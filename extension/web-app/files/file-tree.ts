// Files and folders in a store, whose keys are their absolute paths. It fails like VS Code's `workspace.fs`.
import type * as api from 'vscode';
import type { Store } from '../storage/store.ts';
import { EventEmitter, FileSystemError, FileType } from '../values/api-values.ts';
import { isWithin, parentOf, withSuffix } from './paths.ts';

/** The saved form. A folder has no bytes. */
export interface Entry {
  readonly modifiedMs: number;
  readonly bytes?: Uint8Array;
}

export interface FileChange {
  readonly change: 'created' | 'changed' | 'deleted';
  readonly path: string;
}

export class FileTree {
  readonly #store: Store;
  readonly #changes = new EventEmitter<FileChange>();

  constructor(store: Store) {
    this.#store = store;
    store.onDidChange(({ key: path, before }) => {
      if (!path.startsWith('/')) return;
      const change = store.get(path) === undefined ? 'deleted' : before === undefined ? 'created' : 'changed';
      // Listeners must not see half of a rename.
      queueMicrotask(() => this.#changes.fire({ change, path }));
    });
  }

  readonly onDidChange = this.#changes.event;

  has(path: string): boolean {
    return this.#find(path) !== undefined;
  }

  /** The path itself, or else the first one with a number that is not in use. */
  freePath(path: string): string {
    let free = path;
    for (let number = 2; this.has(free); number++) free = withSuffix(path, String(number));
    return free;
  }

  stat(path: string): api.FileStat {
    const { modifiedMs, bytes } = this.#entry(path);
    return {
      type: bytes === undefined ? FileType.Directory : FileType.File,
      size: bytes?.length ?? 0,
      ctime: modifiedMs,
      mtime: modifiedMs,
    };
  }

  read(path: string): Uint8Array {
    const { bytes } = this.#entry(path);
    if (bytes === undefined) throw FileSystemError.FileIsADirectory(path);
    return bytes.slice();
  }

  /** Those of files and folders, at any depth. */
  pathsBelow(folder: string): string[] {
    return this.#store.keys(`${folder}/`).sort();
  }

  filesBelow(folder: string): string[] {
    return this.pathsBelow(folder).filter((path) => this.#entry(path).bytes !== undefined);
  }

  write(path: string, bytes: Uint8Array): void {
    const earlier = this.#find(path);
    if (earlier !== undefined && earlier.bytes === undefined) throw FileSystemError.FileIsADirectory(path);
    this.createFolder(parentOf(path));
    // Readers take a file with the same time and size for unchanged.
    const modifiedMs = Math.max(Date.now(), (earlier?.modifiedMs ?? 0) + 1);
    this.#store.set(path, { modifiedMs, bytes: new Uint8Array(bytes) } satisfies Entry);
  }

  createFolder(path: string): void {
    const entry = this.#find(path);
    if (entry?.bytes !== undefined) throw FileSystemError.FileNotADirectory(path);
    if (entry !== undefined || path === '') return;
    this.createFolder(parentOf(path));
    this.#store.set(path, { modifiedMs: Date.now() } satisfies Entry);
  }

  delete(path: string, { recursive = false } = {}): void {
    // If this fails, the banner goes on naming the file.
    if (!this.has(path) && this.#store.unreadableKeys.includes(path))
      return void this.#store.discard([path]).catch(() => undefined);
    this.#entry(path);
    const below = this.pathsBelow(path);
    if (below.length > 0 && !recursive) throw new FileSystemError(`The folder ${path} is not empty.`);
    for (const each of [...below, path]) this.#store.set(each, undefined);
  }

  rename(from: string, to: string, { overwrite = false } = {}): void {
    const moved = [from, ...this.pathsBelow(from)].map(
      (path) => [to + path.slice(from.length), this.#entry(path)] as const,
    );
    if (from === to) return;
    if (isWithin(from, to) || isWithin(to, from))
      throw new FileSystemError(`${from} cannot be moved to ${to}, because one contains the other.`);
    if (this.has(to) && !overwrite) throw FileSystemError.FileExists(to);
    this.createFolder(parentOf(to));
    for (const path of this.pathsBelow(to)) this.#store.set(path, undefined);
    this.delete(from, { recursive: true });
    for (const [path, entry] of moved) this.#store.set(path, entry);
  }

  /** A folder has no entry if one tab has deleted it while another wrote into it. */
  #find(path: string): Entry | undefined {
    return (
      (this.#store.get(path) as Entry | undefined) ??
      (this.#store.keys(`${path}/`).length > 0 ? { modifiedMs: 0 } : undefined)
    );
  }

  #entry(path: string): Entry {
    const entry = this.#find(path);
    if (entry !== undefined) return entry;
    throw this.#store.unreadableKeys.includes(path)
      ? new FileSystemError(`the browser cannot read ${path}`)
      : FileSystemError.FileNotFound(path);
  }
}
