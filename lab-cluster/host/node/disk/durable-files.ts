// Flushes and replaces files, so that their changes survive a power failure.
import { closeSync, fsyncSync, openSync, renameSync } from 'node:fs';
import { open } from 'node:fs/promises';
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
  const flush = async (file: string): Promise<void> => {
    const opened = await open(file, FLAGS);
    try {
      await opened.sync();
    } finally {
      await opened.close();
    }
  };
  await Promise.all([...files, ...(isWindows ? [] : [dir])].map(flush));
}

/**
 * Replaces `file` with `draft` in one step. Close `file` first, because Windows replaces no open file. Virus scanners open new files
 * for a moment, so there it retries.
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
