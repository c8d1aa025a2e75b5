// Writes a user's file completely or not at all. It follows symbolic links, and keeps the owner, the mode and hard
// links.
import {
  accessSync,
  chmodSync,
  chownSync,
  closeSync,
  constants,
  fsyncSync,
  ftruncateSync,
  lstatSync,
  openSync,
  readlinkSync,
  realpathSync,
  rmSync,
  type Stats,
  statSync,
  writeFileSync,
} from 'node:fs';
import path from 'node:path';
import { renameOver } from './durable-files.ts';
import { errorCode } from './error-code.ts';

const MAX_LINKS = 40;
/** The folder is read-only, the file is a mount, or a new file cannot get its owner. */
const CANNOT_RENAME = ['EACCES', 'EPERM', 'EROFS', 'EBUSY', 'EXDEV', 'EINVAL'];

interface Modes {
  /** The mode of a file that does not exist yet, before the umask. */
  readonly newMode?: number;
  /**
   * For secrets and programs: a new file of this user with this mode, less the umask, replaces the earlier file or
   * link.
   */
  readonly mode?: number | undefined;
}

export function replaceFile(file: string, content: string | Buffer, { newMode = 0o666, mode }: Modes = {}): void {
  const before = checkReplaceable(file);
  const target = mode === undefined ? followLinks(file) : file;
  const kept = mode === undefined ? before : undefined;
  if (kept !== undefined && kept.nlink > 1) return writeInPlace(target, Buffer.from(content), kept.size);
  // The target's own name may be too long for a suffix.
  const draft = path.join(path.dirname(target), `.kubelab-${Math.random().toString(36).slice(2)}.tmp`);
  try {
    const handle = openSync(draft, 'wx', mode ?? kept?.mode ?? newMode);
    try {
      writeFileSync(handle, content);
      fsyncSync(handle);
    } finally {
      closeSync(handle);
    }
    if (kept !== undefined) {
      const made = statSync(draft);
      if (made.uid !== kept.uid || made.gid !== kept.gid) chownSync(draft, kept.uid, kept.gid);
      chmodSync(draft, kept.mode & 0o7777);
    }
    renameOver(draft, target);
  } catch (error) {
    if (lstatSync(draft, { throwIfNoEntry: false }) !== undefined) rmSync(draft);
    if (kept === undefined || !CANNOT_RENAME.includes(errorCode(error) ?? '')) throw error;
    writeInPlace(target, Buffer.from(content), kept.size);
  }
}

/** A rename would replace even a read-only file, or a device such as /dev/null. Undefined if there is no file. */
export function checkReplaceable(file: string): Stats | undefined {
  const present = statSync(file, { throwIfNoEntry: false });
  if (present === undefined) return undefined;
  if (!present.isFile()) throw new Error(present.isDirectory() ? 'it is a folder' : 'it is not a regular file');
  accessSync(file, constants.W_OK);
  return present;
}

/** The target of a path, even if the last link points to a file that does not exist yet. */
export function followLinks(file: string): string {
  let target = file;
  for (let links = 0; links < MAX_LINKS; links++) {
    if (lstatSync(target, { throwIfNoEntry: false })?.isSymbolicLink() !== true) return target;
    target = path.resolve(realpathSync.native(path.dirname(target)), readlinkSync(target));
  }
  throw new Error(`${file} is a link that leads to no file`);
}

/** The file grows first, so that a full disk fails before any of the earlier content is lost. */
function writeInPlace(target: string, content: Buffer, sizeBefore: number): void {
  const handle = openSync(target, 'r+');
  let size = sizeBefore;
  try {
    writeFileSync(target, content.subarray(sizeBefore), { flag: 'a' });
    writeFileSync(handle, content.subarray(0, sizeBefore));
    size = content.length;
  } finally {
    ftruncateSync(handle, size);
    closeSync(handle);
  }
}
