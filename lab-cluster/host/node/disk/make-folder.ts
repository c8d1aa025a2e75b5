// Creates a folder and its missing parent folders. If that fails, the error says why.
import { mkdirSync, statSync } from 'node:fs';
import path from 'node:path';

/**
 * This does not use `mkdirSync` with `recursive`, which never returns if a file system allows no new folders, as in
 * /proc.
 */
export function makeFolder(folder: string, mode?: number): void {
  const parent = path.dirname(path.resolve(folder));
  if (parent !== folder) makeFolder(parent, mode);
  const present = statSync(folder, { throwIfNoEntry: false });
  if (present?.isDirectory() === true) return;
  if (present !== undefined) throw new Error(`${folder} is not a folder`);
  try {
    mkdirSync(folder, { mode });
  } catch (error) {
    // Another process may have created the folder in the meantime.
    if (statSync(folder, { throwIfNoEntry: false })?.isDirectory() === true) return;
    throw new Error(
      `the folder ${folder} cannot be created: ${error instanceof Error ? error.message : String(error)}`,
      { cause: error },
    );
  }
}
