// A file system in memory: an image layer, a container's writable layer, an emptyDir. It checks limits, but no
// permissions.
import { invariant } from '../../base/sim/invariant.ts';
import type { Bytes, OpenFile } from '../program.ts';
import type { Disk } from './disk.ts';
import type { FileMemory } from './file-memory.ts';
import type { Errno } from './files.ts';
import type { FilesUser } from './files-user.ts';
import { copyInode, type FileInode, type FolderInode, type Inode } from './inode.ts';

export interface VolumeOptions {
  /**
   * A frozen volume whose content this one begins with. An inode is copied when it first changes, so a copy costs next
   * to nothing.
   */
  readonly base?: Volume;
  readonly maxBytes?: number;
  readonly maxFiles?: number;
  /** What this volume stores itself also takes space there. */
  readonly disk?: Disk;
  /** Its files take the memory of the containers that write them. */
  readonly isInMemory?: boolean;
}

/** Who owns a new file, and when it was made. */
export interface Birth {
  readonly uid: number;
  readonly gid: number;
  readonly mode: number;
  readonly nowS: number;
}

/** What a new inode contains. */
export type Content =
  | { readonly type: 'file'; readonly content: Bytes }
  | { readonly type: 'folder' }
  | { readonly type: 'link'; readonly target: Bytes }
  | { readonly type: 'device'; readonly device: Bytes }
  | { readonly type: 'pipe'; readonly reader: OpenFile; readonly writer: OpenFile };

export const ROOT = 1;
/** A JavaScript string can have about 512 million characters. */
export const MAX_FILE_BYTES = 256 * 1024 * 1024;
/** Simplified: all files are in memory, so a larger disk is also full at this size. */
export const MAX_VOLUME_BYTES = 1024 * 1024 * 1024;
const MAX_FILES = 200_000;

export class Volume {
  disk: Disk | undefined;
  readonly maxBytes: number;
  readonly maxFiles: number;
  readonly #isInMemory: boolean;
  readonly #base: Volume | undefined;
  /** Inodes that this volume does not share with its base. */
  readonly #own = new Map<number, Inode>();
  #nextNumber: number;
  /**
   * What the files take that this volume does not share. Like overlayfs, it copies a whole file when something in it
   * changes.
   */
  ownBytes = 0;
  #files: number;
  #isFrozen = false;
  #hasLimits = true;

  constructor(options: VolumeOptions = {}) {
    const { base } = options;
    invariant(base === undefined || base.#isFrozen, () => 'a volume has a base that can still change');
    this.#base = base;
    this.disk = options.disk;
    this.maxBytes = options.maxBytes ?? MAX_VOLUME_BYTES;
    this.maxFiles = options.maxFiles ?? MAX_FILES;
    this.#isInMemory = options.isInMemory === true;
    this.#nextNumber = base === undefined ? ROOT : base.#nextNumber;
    this.#files = base?.files ?? 0;
    if (base === undefined) this.#makeRoot();
  }

  get usedBytes(): number {
    return this.ownBytes + (this.#base?.usedBytes ?? 0);
  }

  /** How much more can be written. */
  get freeBytes(): number {
    const onDisk = this.disk === undefined ? Number.POSITIVE_INFINITY : this.disk.maxBytes - this.disk.usedBytes;
    return Math.max(0, Math.min(Math.min(this.maxBytes, MAX_VOLUME_BYTES) - this.ownBytes, onDisk));
  }

  /** For loading saved files, which must all come back. */
  withoutLimits(write: () => void): void {
    this.#hasLimits = false;
    try {
      write();
    } finally {
      this.#hasLimits = true;
    }
  }

  /** Gives the space on the disk back, when nothing uses the volume any more. */
  discard(): void {
    if (this.disk !== undefined) this.disk.usedBytes -= this.ownBytes;
    this.disk = undefined;
  }

  get files(): number {
    return this.#files;
  }

  /** Number of inodes that this volume stores itself. */
  get ownInodes(): number {
    return this.#own.size;
  }

  /** From now on the volume is only a base of others. */
  freeze(): this {
    this.#isFrozen = true;
    return this;
  }

  /** Whether the inode still has a name somewhere. */
  has(number: number): boolean {
    const inode = this.#own.get(number);
    return inode === undefined ? this.#base?.has(number) === true : inode.links > 0;
  }

  get(number: number): Inode {
    const inode = this.#own.get(number) ?? this.#base?.get(number);
    invariant(inode !== undefined, () => `no inode ${number}`);
    return inode;
  }

  /** What a folder contains under a name. */
  lookUp(folder: FolderInode, name: Bytes, _user: FilesUser): Inode | undefined {
    const number = folder.entries.get(name);
    return number === undefined ? undefined : this.get(number);
  }

  names(folder: FolderInode, _user: FilesUser): readonly Bytes[] {
    return [...folder.entries.keys()];
  }

  /** The current form of an inode that was found before. Without a name it is still the same. */
  latest(inode: Inode): Inode {
    return this.#own.get(inode.number) ?? this.#base?.latest(inode) ?? inode;
  }

  folder(number: number): FolderInode {
    const inode = this.get(number);
    invariant(inode.type === 'folder', () => `inode ${number} is no folder`);
    return inode;
  }

  /** The inode for a change. A shared one is copied first. */
  edit<T extends Inode>(inode: T): T {
    invariant(!this.#isFrozen, () => 'a frozen volume was changed');
    const own = this.#own.get(inode.number);
    if (own !== undefined) return own as T;
    const copy = copyInode(this.get(inode.number));
    this.#own.set(copy.number, copy);
    if (copy.type === 'file') this.#use(copy.content.length);
    return copy as T;
  }

  create(folder: FolderInode, name: Bytes, content: Content, birth: Birth): Inode | Errno {
    const { uid, gid, mode, nowS } = birth;
    if (this.#hasLimits && this.#files >= this.maxFiles) return 'ENOSPC';
    const size = content.type === 'file' ? content.content.length : 0;
    if (!this.#hasSpace(size)) return 'ENOSPC';
    const number = this.#nextNumber++;
    const common = { number, mode, uid, gid, modifiedAt: nowS, accessedAt: nowS, changedAt: nowS, links: 1 };
    const inode: Inode = Object.assign(
      common,
      content.type === 'folder' ? { type: content.type, entries: new Map(), parent: ROOT } : content,
    );
    this.#own.set(number, inode);
    this.#use(size);
    this.#files++;
    if (inode.type === 'folder') inode.links = 2;
    this.enter(folder, name, inode, nowS);
    return inode;
  }

  /** Gives an inode a name. A folder must have no other. */
  enter(folder: FolderInode, name: Bytes, inode: Inode, nowS: number): void {
    const into = this.edit(folder);
    into.entries.set(name, inode.number);
    into.modifiedAt = nowS;
    into.changedAt = nowS;
    if (inode.type !== 'folder') return;
    into.links++;
    this.edit(inode).parent = into.number;
  }

  /** Takes a name away. The inode stays, for `release` or another name. */
  leave(folder: FolderInode, name: Bytes, inode: Inode, nowS: number): void {
    const from = this.edit(folder);
    from.entries.delete(name);
    from.modifiedAt = nowS;
    from.changedAt = nowS;
    if (inode.type === 'folder') from.links--;
  }

  /** Counts one name less. Without a name, only open descriptors still reach the content. */
  release(inode: Inode, nowS: number): void {
    const gone = this.edit(inode);
    gone.links -= gone.type === 'folder' ? 2 : 1;
    gone.changedAt = nowS;
    if (gone.links > 0) return;
    this.#files--;
    if (gone.type === 'file') {
      this.#use(-gone.content.length);
      gone.memory?.add(-gone.content.length);
      gone.memory = undefined;
    }
    // An open file still looks up its number. For a number of the base, it would find the old content there.
    if (this.#base === undefined || gone.number >= this.#base.#nextNumber) this.#own.delete(gone.number);
  }

  /**
   * Replaces the content of a file. Simplified: in memory, all of it counts for the container that wrote last. Linux
   * counts each page for the first writer, and for the pod when that container has ended.
   */
  write(file: FileInode, content: Bytes, nowS: number, memory?: FileMemory): Errno | undefined {
    if (content.length > MAX_FILE_BYTES) return 'EFBIG';
    // Without a name, a file takes no space any more.
    const hasName = file.links > 0;
    const ownLength = this.#own.has(file.number) ? file.content.length : 0;
    if (hasName && !this.#hasSpace(content.length - ownLength)) return 'ENOSPC';
    const own = hasName ? this.edit(file) : file;
    if (hasName) this.#use(content.length - own.content.length);
    if (hasName && this.#isInMemory) own.memory?.add(-own.content.length);
    own.content = content;
    own.modifiedAt = nowS;
    own.changedAt = nowS;
    if (!hasName || !this.#isInMemory) return undefined;
    own.memory = memory;
    memory?.add(content.length);
    return undefined;
  }

  #hasSpace(bytes: number): boolean {
    return bytes <= this.freeBytes || !this.#hasLimits;
  }

  #use(bytes: number): void {
    this.ownBytes += bytes;
    if (this.disk !== undefined) this.disk.usedBytes += bytes;
  }

  #makeRoot(): void {
    const number = this.#nextNumber++;
    const times = { modifiedAt: 0, accessedAt: 0, changedAt: 0 };
    this.#own.set(number, {
      type: 'folder',
      number,
      mode: 0o755,
      uid: 0,
      gid: 0,
      ...times,
      links: 2,
      entries: new Map(),
      parent: number,
    });
    this.#files++;
  }
}
