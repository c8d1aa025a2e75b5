// Flushes files and directories to the disk, so that their changes survive a power failure.
import { closeSync, fsyncSync, openSync } from 'node:fs';
import { open } from 'node:fs/promises';

export function flushFile(file: string): void {
  const opened = openSync(file, 'r');
  try {
    fsyncSync(opened);
  } finally {
    closeSync(opened);
  }
}

/** Call this after files in the directory were created, renamed or deleted. */
export function flushDirectory(dir: string): void {
  // Windows cannot flush directories.
  if (process.platform !== 'win32') flushFile(dir);
}

/** Flushes files and their directory together, while the process goes on. */
export async function flushInBackground(dir: string, files: readonly string[]): Promise<void> {
  const flush = async (file: string): Promise<void> => {
    const opened = await open(file, 'r');
    try {
      await opened.sync();
    } finally {
      await opened.close();
    }
  };
  await Promise.all([...files, ...(process.platform === 'win32' ? [] : [dir])].map(flush));
}
