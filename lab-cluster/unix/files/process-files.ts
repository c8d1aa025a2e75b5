// The operations on files, for one process: paths relative to its folder, with its rights.
import type { Bytes, OpenFile } from '../program.ts';
import type { Attempt, ChangeTarget, Errno, FileFacts, Files, MountFacts, OpenOptions } from './files.ts';
import type { Confinement, FileOperation } from './confinement.ts';
import type { FileMemory } from './file-memory.ts';
import type { FilesUser } from './files-user.ts';
import { type ComputedInode, factsOf, type FolderInode, type Inode } from './inode.ts';
import { type Found, type Mount, type Place, walk } from './mounts.ts';
import { contentFile, OpenRegularFile } from './open-regular-file.ts';
import { createNamedPipe } from '../system/pipe.ts';
import { allows, EXECUTE, hasPower, isInGroup, isOwner, mayRemove, READ, SET_GROUP, WRITE } from './rights.ts';
import { type Content, MAX_VOLUME_BYTES } from './volume.ts';

/** What the files need of the container. */
export interface FileHost {
  readonly root: Mount;
  readonly mounts: readonly Mount[];
  /** Seconds since 1970. */
  readonly nowS: number;
  /** What the container's files in memory take. */
  readonly fileMemory?: FileMemory;
  readonly confinement?: Confinement | undefined;
  /** The disk on which the root of a machine lies. */
  readonly rootDisk?: Pick<MountFacts, 'source' | 'type' | 'sizeBytes' | 'usedBytes'>;
  /** A process looks for a file, or is about to change it. The path is absolute, and can have `.` and `..`. */
  onAccess?(path: Bytes, access: 'look' | 'change'): void;
  openDevice(device: Bytes, user: FilesUser): Attempt<OpenFile>;
}

const DONE: Attempt<void> = Object.freeze({ ok: true, value: undefined });
const RIGHTS = { read: READ, write: WRITE, execute: EXECUTE } as const;

export class ProcessFiles implements Files {
  /** The last path at which nothing was found, as it was given. Paths after a `chroot` do not count. */
  missingPath: Bytes | undefined;
  readonly #host: FileHost;
  readonly #user: FilesUser;
  /** The folder that `chroot` has chosen. */
  #root: Mount | undefined;

  /** `parent`: the files of the process that started this one, whose root it inherits. */
  constructor(host: FileHost, user: FilesUser, parent?: ProcessFiles) {
    this.#host = host;
    this.#user = user;
    this.#root = parent === undefined ? undefined : parent.#root;
  }

  /** Makes a folder the root of all paths, from now on. */
  changeRoot(path: Bytes): Attempt<void> {
    const place = this.#place(path, true);
    if (typeof place === 'string') return failed(place);
    if (place.inode.type !== 'folder') return failed('ENOTDIR');
    if (this.#user.uid !== 0) return failed('EPERM');
    this.#root = { ...place.mount, inode: place.inode };
    return DONE;
  }

  open(path: Bytes, options: OpenOptions): Attempt<OpenFile> {
    const writes = options.write === true || options.append === true;
    const place =
      this.#refusal(writes || options.create === true ? 'write' : 'read', path) ??
      (options.create === true ? this.#findOrCreate(path, options) : this.#place(path, true));
    if (typeof place === 'string') return failed(place);
    const { inode, mount } = place;
    if (inode.type === 'folder' && writes) return failed('EISDIR');
    if (inode.type === 'link') return inode.file === undefined ? failed('ELOOP') : { ok: true, value: inode.file };
    const wanted = (writes ? WRITE : 0) | (options.read === true || !writes ? READ : 0);
    if (!(place.isNew === true || allows(inode, this.#user, wanted))) return failed('EACCES');
    if (inode.type === 'device') return this.#host.openDevice(inode.device, this.#user);
    if (inode.type === 'pipe') return { ok: true, value: writes ? inode.writer : inode.reader };
    if (writes && mount.isReadOnly) return failed('EROFS');
    if (inode.type === 'folder') return { ok: true, value: FOLDER };
    if (inode.type === 'computed')
      return writes ? openComputed(inode) : { ok: true, value: contentFile(inode.content) };
    if (options.truncate === true && writes && inode.content !== '') {
      const error = mount.volume.write(inode, '', this.#host.nowS, this.#host.fileMemory);
      if (error !== undefined) return failed(error);
    }
    return {
      ok: true,
      value: new OpenRegularFile(this.#host, mount.volume, inode, this.#absolute(path), options.append === true),
    };
  }

  readFile(path: Bytes): Attempt<Bytes> {
    const place = this.#refusal('read', path) ?? this.#place(path, true);
    if (typeof place === 'string') return failed(place);
    const { inode } = place;
    if (!allows(inode, this.#user, READ)) return failed('EACCES');
    if (inode.type === 'folder') return failed('EISDIR');
    return { ok: true, value: inode.type === 'file' || inode.type === 'computed' ? inode.content : '' };
  }

  /** For the kernel, which runs a program that the process may execute but not read. */
  executableContent(path: Bytes): Bytes {
    const place = this.#place(path, true);
    return typeof place !== 'string' && place.inode.type === 'file' ? place.inode.content : '';
  }

  writeFile(path: Bytes, content: Bytes): Attempt<void> {
    const place = this.#refusal('write', path) ?? this.#findOrCreate(path, {});
    if (typeof place === 'string') return failed(place);
    const { inode, mount } = place;
    if (inode.type === 'folder') return failed('EISDIR');
    if (!(place.isNew === true || allows(inode, this.#user, WRITE))) return failed('EACCES');
    if (inode.type !== 'file') return DONE;
    if (mount.isReadOnly) return failed('EROFS');
    return attempt(mount.volume.write(inode, content, this.#host.nowS, this.#host.fileMemory));
  }

  facts(path: Bytes): Attempt<FileFacts> {
    const place = this.#place(path, true);
    return typeof place === 'string' ? failed(place) : { ok: true, value: factsOf(place.inode, place.mount.device) };
  }

  linkFacts(path: Bytes): Attempt<FileFacts> {
    const place = this.#place(path, false);
    return typeof place === 'string' ? failed(place) : { ok: true, value: factsOf(place.inode, place.mount.device) };
  }

  list(path: Bytes): Attempt<readonly Bytes[]> {
    const place = this.#refusal('read', path) ?? this.#place(path, true);
    if (typeof place === 'string') return failed(place);
    if (place.inode.type !== 'folder') return failed('ENOTDIR');
    if (!allows(place.inode, this.#user, READ)) return failed('EACCES');
    return { ok: true, value: [...place.mount.volume.names(place.inode, this.#user)].sort(byBytes) };
  }

  resolve(path: Bytes): Attempt<Bytes> {
    const found = this.#walk(path, true);
    if (typeof found === 'string') return failed(found);
    if (found.place === undefined) return failed('ENOENT');
    return { ok: true, value: pathOf(found) };
  }

  readLink(path: Bytes): Attempt<Bytes> {
    const place = this.#place(path, false);
    if (typeof place === 'string') return failed(place);
    return place.inode.type === 'link' ? { ok: true, value: place.inode.target } : failed('EINVAL');
  }

  makeFolder(path: Bytes, mode = 0o777): Attempt<void> {
    return this.#make('mkdir', path.replace(/(?<=.)(?<!.\/)\/+$/, ''), { type: 'folder' }, mode & ~this.#user.umask);
  }

  makePipe(path: Bytes, mode = 0o666): Attempt<void> {
    return this.#make('mknod', path, { type: 'pipe', ...createNamedPipe() }, mode & ~this.#user.umask);
  }

  symbolicLink(target: Bytes, path: Bytes): Attempt<void> {
    return this.#make('symlink', path, { type: 'link', target }, 0o777);
  }

  removeFolder(path: Bytes): Attempt<void> {
    if (/(^|\/)\.\/*$/.test(path)) return failed('EINVAL');
    return this.#removeEntry('rmdir', path, (inode, isMount) => {
      if (inode.type !== 'folder') return 'ENOTDIR';
      if (isMount) return 'EBUSY';
      return inode.entries.size > 0 ? 'ENOTEMPTY' : undefined;
    });
  }

  remove(path: Bytes): Attempt<void> {
    return this.#removeEntry('unlink', path, (inode, isMount) =>
      inode.type === 'folder' ? 'EISDIR' : isMount ? 'EBUSY' : undefined,
    );
  }

  rename(from: Bytes, to: Bytes): Attempt<void> {
    const source = this.#refusal('rename', from) ?? this.#refusal('rename', to) ?? this.#changeable(from);
    if (typeof source === 'string') return failed(source);
    const target = this.#walk(to, false);
    if (typeof target === 'string') return failed(target);
    const { place, folder, name } = source;
    const into = target.folders.at(-1);
    if (place === undefined) return failed('ENOENT');
    if (into === undefined || into.inode.type !== 'folder') return failed('ENOTDIR');
    if (into.mount !== folder.mount || place.mount !== folder.mount) return failed('EXDEV');
    if (into.mount.isReadOnly) return failed('EROFS');
    if (!allows(into.inode, this.#user, WRITE | EXECUTE)) return failed('EACCES');
    const { inode } = place;
    const old = target.place?.inode;
    if (old?.number === inode.number) return DONE;
    if (target.folders.some((above) => above.mount === place.mount && above.inode.number === inode.number))
      return failed('EINVAL');
    const { volume } = into.mount;
    const { nowS } = this.#host;
    if (old !== undefined) {
      if (target.place?.mount !== into.mount) return failed('EBUSY');
      if (!mayRemove(into.inode, old, this.#user)) return failed('EPERM');
      if (old.type === 'folder' && inode.type !== 'folder') return failed('EISDIR');
      if (old.type !== 'folder' && inode.type === 'folder') return failed('ENOTDIR');
      if (old.type === 'folder' && old.entries.size > 0) return failed('ENOTEMPTY');
      volume.leave(into.inode, target.name, old, nowS);
      volume.release(old, nowS);
    }
    volume.leave(folder.inode, name, inode, nowS);
    volume.enter(into.inode, target.name, inode, nowS);
    return DONE;
  }

  link(existing: Bytes, path: Bytes): Attempt<void> {
    const source = this.#place(existing, false);
    if (typeof source === 'string') return failed(source);
    const target = this.#refusal('link', path) ?? this.#changeable(path);
    if (typeof target === 'string') return failed(target);
    if (target.place !== undefined) return failed('EEXIST');
    if (source.inode.type === 'folder') return failed('EPERM');
    if (source.mount !== target.folder.mount) return failed('EXDEV');
    const { volume } = source.mount;
    volume.edit(source.inode).links++;
    volume.enter(target.folder.inode, target.name, source.inode, this.#host.nowS);
    return DONE;
  }

  changeMode(path: Bytes, mode: number): Attempt<void> {
    return this.#change('chmod', path, true, (inode) => {
      if (!isOwner(inode, this.#user)) return 'EPERM';
      inode.mode = mode & 0o7777;
      return undefined;
    });
  }

  changeOwner(
    path: Bytes,
    owner: { readonly uid?: number; readonly gid?: number },
    target?: ChangeTarget,
  ): Attempt<void> {
    return this.#change('chown', path, target !== 'link', (inode) => {
      const { uid = inode.uid, gid = inode.gid } = owner;
      const isAllowed =
        hasPower(this.#user, 'givesFilesAway') ||
        (this.#user.uid === inode.uid && uid === inode.uid && isInGroup(this.#user, gid));
      if (!isAllowed) return 'EPERM';
      inode.uid = uid;
      inode.gid = gid;
      return undefined;
    });
  }

  changeTimes(
    path: Bytes,
    times: { readonly accessedAt: number; readonly modifiedAt: number },
    target?: ChangeTarget,
  ): Attempt<void> {
    return this.#change('write', path, target !== 'link', (inode) => {
      if (!isOwner(inode, this.#user) && !allows(inode, this.#user, WRITE)) return 'EACCES';
      inode.accessedAt = times.accessedAt;
      inode.modifiedAt = times.modifiedAt;
      return undefined;
    });
  }

  mayAccess(path: Bytes, right: 'read' | 'write' | 'execute'): boolean {
    const place = this.#place(path, true);
    if (typeof place === 'string') return false;
    if (right === 'write' && place.mount.isReadOnly && place.inode.type !== 'device') return false;
    return allows(place.inode, this.#user, RIGHTS[right]);
  }

  mounts(): readonly MountFacts[] {
    return this.#host.mounts.map(({ device, source, path, type, isReadOnly, volume }) => {
      // Like a real disk, it shows what all its volumes use.
      const { maxBytes, usedBytes } = volume.disk ?? volume;
      const facts = {
        device,
        source,
        path,
        type,
        isReadOnly,
        sizeBytes: maxBytes,
        usedBytes,
        ...(path === '/' && this.#host.rootDisk),
      };
      const unusedBytes = Math.max(0, facts.sizeBytes - facts.usedBytes);
      // Simplified: a large disk shows its real numbers until half of the simulation's limit is used, and then what can
      // still be written.
      const isNearLimit = volume.ownBytes >= MAX_VOLUME_BYTES / 2;
      return { ...facts, freeBytes: isNearLimit ? Math.min(unusedBytes, volume.freeBytes) : unusedBytes };
    });
  }

  #refusal(operation: FileOperation, path: Bytes): Errno | undefined {
    if (operation !== 'read') this.#host.onAccess?.(this.#absolute(path), 'change');
    const { confinement } = this.#host;
    if (confinement === undefined) return undefined;
    const found = this.#walk(path, /^(?:read|write|chmod|chown)$/.test(operation));
    if (typeof found === 'string') return undefined;
    const type = found.place?.inode.type ?? (operation === 'mkdir' ? 'folder' : undefined);
    // Links in /proc lead to open files, such as standard output.
    if ((type === 'link' && operation === 'write') || (type === undefined && operation === 'read')) return undefined;
    const whole = found.place === undefined ? `${pathOf(found)}/${found.name}` : pathOf(found);
    return confinement(operation, `${whole}${type === 'folder' ? '/' : ''}`.replace(/^\/+/, '/'));
  }

  #walk(path: Bytes, follow: boolean): Found | Errno {
    if (path === '') return 'ENOENT';
    const absolute = this.#absolute(path);
    this.#host.onAccess?.(absolute, 'look');
    const found = walk(this.#root ?? this.#host.root, absolute, this.#user, follow);
    const isMissing = typeof found === 'string' ? found === 'ENOENT' : found.place === undefined;
    if (isMissing && this.#root === undefined) this.missingPath = path;
    return found;
  }

  #absolute(path: Bytes): Bytes {
    return path.startsWith('/') ? path : `${this.#user.folder}/${path}`;
  }

  #place(path: Bytes, follow: boolean): (Place & { readonly isNew?: boolean }) | Errno {
    const found = this.#walk(path, follow);
    if (typeof found === 'string') return found;
    return found.place ?? 'ENOENT';
  }

  #findOrCreate(path: Bytes, options: OpenOptions): (Place & { readonly isNew?: boolean }) | Errno {
    const found = this.#walk(path, true);
    if (typeof found === 'string') return found;
    if (found.place !== undefined) return options.exclusive === true ? 'EEXIST' : found.place;
    if (path.endsWith('/')) return 'EISDIR';
    const mode = (options.mode ?? 0o666) & ~this.#user.umask;
    const made = this.#create(found, { type: 'file', content: '' }, mode);
    return typeof made === 'string' ? made : { isNew: true, ...made };
  }

  #make(operation: FileOperation, path: Bytes, content: Content, mode: number): Attempt<void> {
    const found = this.#walk(path, false);
    if (typeof found === 'string') return failed(found);
    if (found.place !== undefined) return failed('EEXIST');
    const made = this.#refusal(operation, path) ?? this.#create(found, content, mode);
    return typeof made === 'string' ? failed(made) : DONE;
  }

  #create(found: Found, content: Content, mode: number): Place | Errno {
    const folder = found.folders.at(-1);
    if (folder === undefined || folder.inode.type !== 'folder') return 'ENOTDIR';
    const { inode: parent, mount } = folder;
    if (mount.isReadOnly) return 'EROFS';
    if (!allows(parent, this.#user, WRITE | EXECUTE)) return 'EACCES';
    const sharesGroup = (parent.mode & SET_GROUP) !== 0;
    const gid = sharesGroup ? parent.gid : this.#user.gid;
    const ownMode = sharesGroup && content.type === 'folder' ? mode | SET_GROUP : mode;
    const birth = { uid: this.#user.uid, gid, mode: ownMode, nowS: this.#host.nowS };
    const inode = mount.volume.create(parent, found.name, content, birth);
    return typeof inode === 'string' ? inode : { mount, inode, name: found.name };
  }

  /** Where a path leads, in a folder in which this process may change names. */
  #changeable(path: Bytes): { folder: Place & { inode: FolderInode }; name: Bytes; place: Place | undefined } | Errno {
    const found = this.#walk(path, false);
    if (typeof found === 'string') return found;
    const folder = found.folders.at(-1);
    if (folder === undefined || folder.inode.type !== 'folder') return 'ENOTDIR';
    if (folder.inode === found.place?.inode) return 'EBUSY';
    const { inode, mount, name } = folder;
    if (found.place !== undefined || !mount.isReadOnly) {
      if (mount.isReadOnly) return 'EROFS';
      if (!allows(inode, this.#user, WRITE | EXECUTE)) return 'EACCES';
      if (found.place !== undefined && !mayRemove(inode, found.place.inode, this.#user)) return 'EPERM';
    }
    return { folder: { mount, name, inode }, name: found.name, place: found.place };
  }

  #removeEntry(
    operation: FileOperation,
    path: Bytes,
    objection: (inode: Inode, isMount: boolean) => Errno | undefined,
  ): Attempt<void> {
    const found = this.#changeable(path);
    if (typeof found === 'string') return failed(found);
    const { folder, name, place } = found;
    if (place === undefined) return failed('ENOENT');
    const error = this.#refusal(operation, path) ?? objection(place.inode, place.mount !== folder.mount);
    if (error !== undefined) return failed(error);
    folder.mount.volume.leave(folder.inode, name, place.inode, this.#host.nowS);
    folder.mount.volume.release(place.inode, this.#host.nowS);
    return DONE;
  }

  #change(
    operation: FileOperation,
    path: Bytes,
    follow: boolean,
    act: (inode: Inode) => Errno | undefined,
  ): Attempt<void> {
    const place = this.#place(path, follow);
    if (typeof place === 'string') return failed(place);
    const refusal = place.mount.isReadOnly ? 'EROFS' : this.#refusal(operation, path);
    if (refusal !== undefined) return failed(refusal);
    const inode = place.mount.volume.edit(place.inode);
    inode.changedAt = this.#host.nowS;
    return attempt(act(inode));
  }
}

/** A folder can be opened, but not read like a file. */
const FOLDER: OpenFile = {
  isTerminal: false,
  *read() {
    return '';
  },
  *write() {
    return { ok: false, error: 'EISDIR' };
  },
};

function openComputed({ write = 'EACCES' }: ComputedInode): Attempt<OpenFile> {
  if (typeof write === 'string') return failed(write);
  const file: OpenFile = {
    ...contentFile(''),
    *write(text) {
      const error = write(text);
      return error === undefined ? { ok: true, value: text.length } : failed(error);
    },
  };
  return { ok: true, value: file };
}

function failed(error: Errno): { readonly ok: false; readonly error: Errno } {
  return { ok: false, error };
}

function attempt(error: Errno | undefined): Attempt<void> {
  return error === undefined ? DONE : failed(error);
}

function pathOf({ folders, name, place }: Found): Bytes {
  const names = folders.slice(1).map((folder) => folder.name);
  if (place !== undefined && place !== folders[0]) names.push(name);
  return `/${names.join('/')}`;
}

function byBytes(a: Bytes, b: Bytes): number {
  return a < b ? -1 : a > b ? 1 : 0;
}
