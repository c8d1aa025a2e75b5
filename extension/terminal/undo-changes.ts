// Reverses what the shell has done in a real folder. A file that has changed since stays as it is.
import type { FileChange } from '../../lab-cluster/index.ts';
import { textOf } from '../lab/errors.ts';
import { FALLBACK_TRASH } from './file-names.ts';
import { entryAt } from './folder-writer.ts';
import { freePath, PathCheck, type RealFolder } from './real-folder.ts';

export interface Undone {
  /** The paths of files, like `removed`. */
  readonly restored: string[];
  readonly removed: string[];
  /** A sentence for each file that stays, because it has changed since. */
  readonly kept: string[];
  /** A sentence for each change that could not be undone. */
  readonly failures: string[];
}

/** `done`: as `writeChanges` has returned it. Adds to `result`, and returns the changes that failed. */
export async function undoChanges(
  folder: RealFolder,
  done: readonly FileChange[],
  result: Undone,
): Promise<readonly FileChange[]> {
  const check = new PathCheck(folder);
  const failed: FileChange[] = [];
  const missing = new Set<FileChange['entry']>();
  for (const change of done.toReversed()) {
    // A moved file, or its copy in the trash, stays until the file is back at its old place.
    if (missing.has(change.entry)) {
      failed.push(change);
      continue;
    }
    try {
      await check.allowAnyName(change.path);
      await (change.before === false ? removeCreated(folder, change, result) : restore(folder, change, result));
    } catch (error) {
      failed.push(change);
      if (typeof change.before === 'string') missing.add(change.before);
      result.failures.push(`${change.path} is not restored: ${textOf(error)}.`);
    }
  }
  return failed.toReversed();
}

async function removeCreated(folder: RealFolder, change: FileChange, { removed, kept }: Undone): Promise<void> {
  const { path, entry } = change;
  const present = await entryAt(folder, path, await folder.facts(path));
  if (present === false) return;
  if (present !== entry || folder.isUnsaved(path)) kept.push(`${path} was kept, because it has changed since.`);
  else if (present === true) {
    if ((await folder.list(path)).length === 0) await folder.remove(path);
  } else {
    await folder.remove(path);
    if (!isInTrash(change)) removed.push(path);
  }
}

async function restore(
  folder: RealFolder,
  { path, before, entry, mode }: FileChange,
  { restored, kept }: Undone,
): Promise<void> {
  const present = await entryAt(folder, path, await folder.facts(path));
  if (present === before) return;
  if (typeof before !== 'string') return folder.makeFolder(path, mode);
  if (present === entry || present === false) {
    await folder.write(path, before, mode);
    restored.push(path);
  } else {
    const copy = await freePath(folder, path, '.restored');
    await folder.write(copy, before, mode);
    kept.push(`${path} was kept, because it has changed since. Its earlier version is in ${copy}.`);
  }
}

function isInTrash({ path }: FileChange): boolean {
  return path.split('/')[0] === FALLBACK_TRASH;
}
