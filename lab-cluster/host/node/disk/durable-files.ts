// Flushes and replaces files, so that their changes survive a power failure.
import { closeSync, fsync, fsyncSync, openSync, renameSync } from 'node:fs';
import { promisify } from 'node:util';
import { errorCode } from './error-code.ts';

/** Windows flushes only files that are open for writing, and no directories. */
const isWindows = process.platform === 'win32';
const FLAGS = isWindows ? 'r+' : 'r';
const IN_USE: ReadonlySet<string> = new Set(['EPERM', 'EACCES', 'EBUSY']);
const RETRY_AFTER_MS = [10, 20, 40, 80, 160, 320];

export function flushFile(file: string): void {
  const opened = openSync(file, FLAGS);
  try {
    fsyncSync(opened);
  } finally {
    closeSync(opened);
  }
}

/** Call this after files in the directory were created, renamed or deleted. */
export function flushDirectory(dir: string): void {
  if (!isWindows) flushFile(dir);
}

/** Flushes files and their directory together, while the process goes on. */
export async function flushInBackground(dir: string, files: readonly string[]): Promise<void> {
  await Promise.all([...files, ...(isWindows ? [] : [dir])].map((file) => withOpenFile(file, FLAGS, promisify(fsync))));
}

/**
 * Opens the file synchronously, so that Node closes it if this thread is terminated. A file from an asynchronous `open`
 * can stay open until the process ends, and Windows then cannot remove its folder. A new file is private.
 */
export async function withOpenFile(file: string, flags: string, use: (opened: number) => Promise<void>): Promise<void> {
  const opened = openSync(file, flags, 0o600);
  try {
    await use(opened);
  } finally {
    closeSync(opened);
  }
}

/**
 * Replaces `file` with `draft` in one step. Close `file` first, because Windows replaces no open file. Virus scanners
 * open new files for a moment, so there it retries.
 */
export function renameOver(draft: string, file: string): void {
  for (const waitMs of isWindows ? RETRY_AFTER_MS : []) {
    try {
      return renameSync(draft, file);
    } catch (error) {
      if (!IN_USE.has(errorCode(error) ?? '')) throw error;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, waitMs);
    }
  }
  renameSync(draft, file);
}
