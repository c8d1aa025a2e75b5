// The file system as a process sees it. Errors are values, named as in errno.h.
import type { Attempt, Bytes, OpenFile } from '../open-file.ts';

export type { Attempt, Errno } from '../open-file.ts';

export type FileType = 'file' | 'folder' | 'link' | 'device' | 'pipe' | 'socket';

export interface FileFacts {
  readonly type: FileType;
  /** The permission bits, up to 0o7777. */
  readonly mode: number;
  readonly uid: number;
  readonly gid: number;
  readonly sizeBytes: number;
  /** Seconds since 1970. */
  readonly modifiedAt: number;
  readonly accessedAt: number;
  readonly changedAt: number;
  /** Unique in its file system. */
  readonly inode: number;
  /** Number of the file system. */
  readonly device: number;
  readonly links: number;
}

export interface OpenOptions {
  readonly read?: boolean;
  readonly write?: boolean;
  readonly append?: boolean;
  readonly create?: boolean;
  readonly truncate?: boolean;
  /** Fails with EEXIST if the file exists. */
  readonly exclusive?: boolean;
  /** Permission bits of a new file, before the umask. 0o666 without it. */
  readonly mode?: number;
}

/** Whether a change is for the file to which a symbolic link leads, as usual, or for the link itself. */
export type ChangeTarget = 'file' | 'link';

export interface Files {
  open(path: Bytes, options: OpenOptions): Attempt<OpenFile>;
  /** The whole content. */
  readFile(path: Bytes): Attempt<Bytes>;
  /** Replaces the whole content. Creates the file if it is absent. */
  writeFile(path: Bytes, content: Bytes): Attempt<void>;
  /** Follows symbolic links. */
  facts(path: Bytes): Attempt<FileFacts>;
  linkFacts(path: Bytes): Attempt<FileFacts>;
  /** The names in a folder, sorted by bytes, without `.` and `..`. */
  list(path: Bytes): Attempt<readonly Bytes[]>;
  /** The absolute path without symbolic links. */
  resolve(path: Bytes): Attempt<Bytes>;
  readLink(path: Bytes): Attempt<Bytes>;
  makeFolder(path: Bytes, mode?: number): Attempt<void>;
  /** Makes a pipe with a name. */
  makePipe(path: Bytes, mode?: number): Attempt<void>;
  removeFolder(path: Bytes): Attempt<void>;
  /** Removes a file or link, not a folder. */
  remove(path: Bytes): Attempt<void>;
  rename(from: Bytes, to: Bytes): Attempt<void>;
  link(existing: Bytes, path: Bytes): Attempt<void>;
  symbolicLink(target: Bytes, path: Bytes): Attempt<void>;
  changeMode(path: Bytes, mode: number): Attempt<void>;
  changeOwner(
    path: Bytes,
    owner: { readonly uid?: number; readonly gid?: number },
    target?: ChangeTarget,
  ): Attempt<void>;
  /** Seconds since 1970. */
  changeTimes(
    path: Bytes,
    times: { readonly accessedAt: number; readonly modifiedAt: number },
    target?: ChangeTarget,
  ): Attempt<void>;
  /** Whether this process may read, write or execute the file. */
  mayAccess(path: Bytes, right: 'read' | 'write' | 'execute'): boolean;
  /** For `df` and `mount`. */
  mounts(): readonly MountFacts[];
}

export interface MountFacts {
  readonly device: number;
  readonly source: Bytes;
  readonly path: Bytes;
  /** `overlay`, `tmpfs`, `ext4` … */
  readonly type: Bytes;
  readonly isReadOnly: boolean;
  readonly sizeBytes: number;
  readonly usedBytes: number;
  /** Less than the difference of the two if the files approach `MAX_VOLUME_BYTES`. */
  readonly freeBytes: number;
}
