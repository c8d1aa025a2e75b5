// What a file system stores for a file, folder, link or device. Names stand in the folders, so that a file can have
// several.
import type { Bytes, OpenFile } from '../program.ts';
import type { FileMemory } from './file-memory.ts';
import type { Errno, FileFacts } from './files.ts';

interface Common {
  readonly number: number;
  mode: number;
  uid: number;
  gid: number;
  /** Seconds since 1970. */
  modifiedAt: number;
  accessedAt: number;
  changedAt: number;
  links: number;
}

export interface FileInode extends Common {
  readonly type: 'file';
  content: Bytes;
  /** Whose memory the content takes, in a file system in memory. */
  memory?: FileMemory | undefined;
}

export interface FolderInode extends Common {
  readonly type: 'folder';
  /** The inode number for each name. */
  readonly entries: Map<Bytes, number>;
  parent: number;
}

export interface LinkInode extends Common {
  readonly type: 'link';
  readonly target: Bytes;
  /** What opening the link gives, for those in /proc/PID/fd. */
  readonly file?: OpenFile;
}

/** A file of /proc: it has no size, and each reading computes its content. */
export interface ComputedInode extends Common {
  readonly type: 'computed';
  readonly content: Bytes;
  readonly write?: ComputedWrite;
}

/** Takes what a process writes, or is the reason why no process can open the file for that. */
export type ComputedWrite = ((text: Bytes) => Errno | undefined) | Errno;

export interface DeviceInode extends Common {
  readonly type: 'device';
  /** `null`, `zero`, `stdin` … as `devices.ts` knows them. */
  readonly device: Bytes;
}

/** A pipe with a name: a file through which processes talk. */
export interface PipeInode extends Common {
  readonly type: 'pipe';
  readonly reader: OpenFile;
  readonly writer: OpenFile;
}

export type Inode = FileInode | FolderInode | LinkInode | DeviceInode | ComputedInode | PipeInode;

export function copyInode(inode: Inode): Inode {
  return inode.type === 'folder' ? { ...inode, entries: new Map(inode.entries) } : { ...inode };
}

export function factsOf(inode: Inode, device: number): FileFacts {
  const { mode, uid, gid, modifiedAt, accessedAt, changedAt, number, links } = inode;
  const type = inode.type === 'computed' ? 'file' : inode.type;
  return {
    device,
    type,
    mode,
    uid,
    gid,
    modifiedAt,
    accessedAt,
    changedAt,
    inode: number,
    links,
    sizeBytes: sizeOf(inode),
  };
}

function sizeOf(inode: Inode): number {
  if (inode.type === 'file') return inode.content.length;
  if (inode.type === 'link') return inode.target.length;
  return inode.type === 'folder' ? 4096 : 0;
}
