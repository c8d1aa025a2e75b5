// Gives each project of the course an ordinary folder on the disk.
//
//   ROOT/cafe/                  the learner's files
//   ROOT/.kubelab/KEY-cafe/     our notes and safety copies. Its name alone says that ROOT/cafe belongs to the project
//                               KEY
import { randomUUID } from 'node:crypto';
import { existsSync } from 'node:fs';
import { mkdir, readdir } from 'node:fs/promises';
import path from 'node:path';
import { DirectoryHeld, holdDirectory } from '../../lab-cluster/host/node/disk/directory-lock.ts';
import { reasonOf } from '../../lab-cluster/host/node/disk/error-code.ts';
import type { OwnProject, ProjectName } from './host-types.ts';

const NOTES = '.kubelab';
const LOCK_TIMEOUT_MS = 60_000;
const LOCK_POLL_MS = 100;

/** Never changes a folder that it has not created. If it fails, the error's message continues "because". */
export async function ownProject(root: string, project: ProjectName): Promise<OwnProject> {
  // An error would occur again below, where it gets its wording.
  const known = await findProject(root, project).catch(() => undefined);
  // Another window may create it while this one waits for the lock.
  return (
    known ?? withLockedProjects(root, async () => (await findProject(root, project)) ?? createProject(root, project))
  );
}

async function createProject(root: string, project: ProjectName): Promise<OwnProject> {
  const place = await freePlace(root, project);
  await mkdir(place.folder);
  await mkdir(place.notes);
  return place;
}

/** Keeps other windows from adding a project meanwhile. If it fails, the error's message continues "because". */
export async function withLockedProjects<Result>(root: string, work: () => Promise<Result>): Promise<Result> {
  try {
    const release = await lock(path.join(root, NOTES));
    return await work().finally(release);
  } catch (error) {
    throw new Error(reasonOf(error), { cause: error });
  }
}

export async function findProject(root: string, { key }: Pick<ProjectName, 'key'>): Promise<OwnProject | undefined> {
  const notes = (await namesIn(path.join(root, NOTES))).find((name) => name.startsWith(`${key}-`));
  if (notes === undefined) return undefined;
  return { folder: path.join(root, notes.slice(key.length + 1)), notes: path.join(root, NOTES, notes) };
}

/** A name stays taken after the learner has deleted its folder, because its notes would adopt a new one. */
export async function freePlace(root: string, { key, name }: ProjectName): Promise<OwnProject> {
  const noted = (await namesIn(path.join(root, NOTES))).map((notes) => notes.replace(/^\w+-/, ''));
  const taken = new Set([...(await namesIn(root)), ...noted].map((each) => each.toLowerCase()));
  let free = name;
  for (let number = 2; taken.has(free.toLowerCase()); number++) free = `${name}-${number}`;
  return { folder: path.join(root, free), notes: path.join(root, NOTES, `${key}-${free}`) };
}

async function lock(folder: string): Promise<() => void> {
  for (let waitedMs = 0; waitedMs < LOCK_TIMEOUT_MS; waitedMs += LOCK_POLL_MS) {
    try {
      // With a new name each time, two calls in one window also take turns.
      return holdDirectory(folder, randomUUID());
    } catch (error) {
      if (!(error instanceof DirectoryHeld)) throw error;
    }
    await new Promise((resolve) => setTimeout(resolve, LOCK_POLL_MS));
  }
  throw new Error('another window is still busy with that folder');
}

export async function namesIn(folder: string): Promise<readonly string[]> {
  return existsSync(folder) ? (await readdir(folder)).sort() : [];
}
