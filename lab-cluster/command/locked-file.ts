// Changes a file that other programs also change. It uses client-go's lock, replaces the file atomically, keeps its mode, and
// follows links.
import {
  accessSync,
  chmodSync,
  chownSync,
  closeSync,
  constants,
  fsyncSync,
  lstatSync,
  openSync,
  readFileSync,
  readlinkSync,
  renameSync,
  rmSync,
  type Stats,
  statSync,
  writeFileSync,
} from 'node:fs';
import path from 'node:path';
import { errorCode } from '../host/node/disk/error-code.ts';
import { makeFolder } from '../host/node/disk/make-folder.ts';

const LOCK_WAIT_MS = 2_000;
const LOCK_RETRY_MS = 25;
const MAX_LINKS = 40;

/**
 * Returns the new content, 'remove' to remove the file, or undefined to leave it unchanged. `present` is undefined if there is no
 * file.
 */
export type Change = (present: Buffer | undefined) => Buffer | 'remove' | undefined;

/** Locks the file as kubectl does (`clientcmd.ModifyConfig`), then reads, changes and writes it. */
export async function changeLocked(file: string, change: Change): Promise<void> {
  makeFolder(path.dirname(path.resolve(file)));
  const target = followLinks(file);
  makeFolder(path.dirname(target));
  checkKind(target);
  const locks: string[] = [];
  try {
    // kubectl locks the path that it was given. Another program may have been given the link's target, so both are locked.
    for (const name of new Set([file, target])) {
      await lock(`${name}.lock`, file);
      locks.push(`${name}.lock`);
    }
    const next = change(read(target));
    if (next === 'remove') rmSync(target, { force: true });
    else if (next !== undefined) write(target, next);
  } finally {
    for (const name of locks) rmSync(name, { force: true });
  }
}

/** Renaming a file to a device such as /dev/null would replace the device for every program. */
function checkKind(target: string): void {
  const present = statSync(target, { throwIfNoEntry: false });
  if (present?.isDirectory() === true) throw new Error(`${target} is a folder, not a file`);
  if (present?.isFile() === false) throw new Error(`${target} is not a regular file`);
}

async function lock(name: string, file: string): Promise<void> {
  const giveUpMs = performance.now() + LOCK_WAIT_MS;
  for (;;) {
    try {
      // Models lockFile of client-go/tools/clientcmd/loader.go: an empty file without any permissions.
      closeSync(openSync(name, 'wx', 0));
      return;
    } catch (error) {
      if (errorCode(error) !== 'EEXIST') throw error;
    }
    if (performance.now() >= giveUpMs)
      throw new Error(`${file} is locked by another program. If none is changing it, remove ${name} and try again`);
    await new Promise((resolve) => setTimeout(resolve, LOCK_RETRY_MS));
  }
}

function read(target: string): Buffer | undefined {
  try {
    return readFileSync(target);
  } catch (error) {
    if (errorCode(error) === 'ENOENT') return undefined;
    throw error;
  }
}

function write(target: string, content: Buffer): void {
  const before = statSync(target, { throwIfNoEntry: false });
  // Renaming would replace even a file that the user made read-only. So check the permission first.
  if (before !== undefined) accessSync(target, constants.W_OK);
  if (!replace(target, content, before)) writeFileSync(target, content);
}

/** Writes a new file and renames it. Returns false if only writing in place can keep the owner, other links or a mount. */
function replace(target: string, content: Buffer, before: Stats | undefined): boolean {
  if (before !== undefined && before.nlink > 1) return false;
  const draft = `${target}.${process.pid}.tmp`;
  try {
    rmSync(draft, { force: true });
    const handle = openSync(draft, 'wx', 0o600);
    try {
      writeFileSync(handle, content);
      fsyncSync(handle);
    } finally {
      closeSync(handle);
    }
    if (before !== undefined) {
      const made = statSync(draft);
      if (made.uid !== before.uid || made.gid !== before.gid) chownSync(draft, before.uid, before.gid);
      chmodSync(draft, before.mode & 0o7777);
    }
    renameSync(draft, target);
    return true;
  } catch (error) {
    rmSync(draft, { force: true });
    if (before !== undefined && ['EACCES', 'EPERM', 'EBUSY', 'EXDEV'].includes(errorCode(error) ?? '')) return false;
    throw error;
  }
}

/** The target of a path, even if the last link points to a file that does not exist yet. */
function followLinks(file: string): string {
  let target = path.resolve(file);
  for (let links = 0; links < MAX_LINKS; links++) {
    if (lstatSync(target, { throwIfNoEntry: false })?.isSymbolicLink() !== true) return target;
    target = path.resolve(path.dirname(target), readlinkSync(target));
  }
  throw new Error(`${file} is a link that leads to no file`);
}
