// Moves a project from the extension's storage to a folder of its own. Neither a crash nor another window can make it
// lose a file. `migrations/stored-projects.ts` decides what must move.
import { createHash, randomUUID } from 'node:crypto';
import { cp, mkdir, open, readdir, readlink, rename, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import {
  keyAfterMove,
  movedMarker,
  setAsidePath,
  storedProjectKeys,
} from '../../lab-cluster/migrations/stored-projects.ts';
import type { OwnProject, StoredProject } from './host-types.ts';
import { findProject, freePlace, namesIn, withLockedProjects } from './own-projects.node.ts';

/**
 * Returns the new folder, or undefined if another window has already moved the project.
 * If it fails, the original is whole, and the error's message continues "because".
 */
export function moveProject(root: string, project: StoredProject): Promise<string | undefined> {
  return withLockedProjects(root, async () => {
    const keys = storedProjectKeys(await namesIn(path.dirname(project.stored)));
    return keys.includes(path.basename(project.stored)) ? move(root, project) : undefined;
  });
}

async function move(root: string, project: StoredProject): Promise<string> {
  const key = keyAfterMove(project.key, { isInUse: (await findProject(root, project)) !== undefined });
  const place = await freePlace(root, { key, name: project.name });
  const digest = await copyProject(project, place);
  const changed = await removeOriginal(project.stored, digest).catch(() => undefined);
  if (changed === undefined) return place.folder;
  // What was saved meanwhile becomes a second copy. If that fails, the next call tries again.
  return move(root, { ...project, stored: changed }).catch(() => place.folder);
}

/**
 * The copy gets its final names only when it is verified, so a crash leaves no half project. Returns the digest of what
 * it copied.
 */
async function copyProject({ stored, name }: StoredProject, { folder, notes }: OwnProject): Promise<string> {
  const copy = path.join(path.dirname(notes), 'moving');
  try {
    await rm(copy, { recursive: true, force: true });
    await cp(stored, copy, { recursive: true, verbatimSymlinks: true, preserveTimestamps: true });
    const digest = await digestOf(copy);
    if (digest !== (await digestOf(stored))) throw new Error('the copy differs from the original');
    await mkdir(path.join(copy, name), { recursive: true });
    await rename(path.join(copy, name), folder);
    await rename(copy, notes).catch(async (error: unknown) => {
      // Without its notes, the folder would only take the name away from the next try.
      await rename(folder, path.join(copy, name));
      throw error;
    });
    return digest;
  } finally {
    await rm(copy, { recursive: true, force: true });
  }
}

/**
 * Another window may still save a file. So the original is first renamed out of its reach, and goes back if it has
 * changed. Returns where the original is if it has changed, and otherwise undefined.
 */
async function removeOriginal(stored: string, digest: string): Promise<string | undefined> {
  const aside = setAsidePath(stored, randomUUID());
  try {
    await rename(stored, aside);
  } catch {
    // Windows cannot rename a folder that has an open file. The marker keeps it from being moved again.
    if ((await digestOf(stored)) !== digest) return stored;
    await writeFile(movedMarker(stored), '');
    return undefined;
  }
  if ((await digestOf(aside).catch(() => undefined)) !== digest) {
    // The way back is blocked if that window has created the folder again.
    return rename(aside, stored).then(
      () => stored,
      () => aside,
    );
  }
  await rm(aside, { recursive: true, maxRetries: 3 });
  return undefined;
}

/** A hash of all names, contents and links below the folder. */
async function digestOf(folder: string): Promise<string> {
  const digests: string[] = [];
  for (const entry of await readdir(folder, { withFileTypes: true })) {
    const place = path.join(folder, entry.name);
    if (entry.isSymbolicLink()) digests.push(`${entry.name} link ${await readlink(place)}`);
    else if (entry.isDirectory()) digests.push(`${entry.name} folder ${await digestOf(place)}`);
    else digests.push(`${entry.name} file ${await digestOfFile(place)}`);
  }
  return createHash('sha256').update(JSON.stringify(digests.sort())).digest('hex');
}

/** It also flushes the file, so that a power cut after the original's removal loses nothing. */
async function digestOfFile(file: string): Promise<string> {
  const hash = createHash('sha256');
  // Windows flushes only a file that is open for writing, and Git's objects are read-only.
  const handle = await open(file, 'r+').catch(() => open(file, 'r'));
  try {
    for await (const chunk of handle.createReadStream({ autoClose: false })) hash.update(chunk as Buffer);
    await handle.sync().catch(() => undefined);
  } finally {
    await handle.close();
  }
  return hash.digest('hex');
}
