// Changes a file that other programs also change. It uses client-go's lock, replaces the file atomically, keeps its
// mode, and follows links.
import { closeSync, openSync, readFileSync, rmSync, statSync } from 'node:fs';
import path from 'node:path';
import { errorCode } from '../host/node/disk/error-code.ts';
import { makeFolder } from '../host/node/disk/make-folder.ts';
import { followLinks, replaceFile } from '../host/node/disk/replace-file.ts';

const LOCK_WAIT_MS = 2_000;
const LOCK_RETRY_MS = 25;

/**
 * Returns the new content, 'remove' to remove the file, or undefined to leave it unchanged. `present` is undefined if
 * there is no file.
 */
export type Change = (present: Buffer | undefined) => Buffer | 'remove' | undefined;

/** Locks the file as kubectl does (`clientcmd.ModifyConfig`), then reads, changes and writes it. */
export async function changeLocked(file: string, change: Change): Promise<void> {
  makeFolder(path.dirname(path.resolve(file)));
  const target = followLinks(path.resolve(file));
  makeFolder(path.dirname(target));
  checkKind(target);
  const locks: string[] = [];
  try {
    // kubectl locks the path that it was given. Another program may have been given the link's target, so both are
    // locked.
    for (const name of new Set([file, target])) {
      await lock(`${name}.lock`, file);
      locks.push(`${name}.lock`);
    }
    const next = change(read(target));
    if (next === 'remove') rmSync(target, { force: true });
    else if (next !== undefined) replaceFile(target, next, { newMode: 0o600 });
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
