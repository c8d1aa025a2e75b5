// Makes the changes of the simulated shell in a real folder. It writes nothing outside the folder, and loses none of
// the user's files.
import type { FileChange } from '../../lab-cluster/index.ts';
import { textOf } from '../lab/errors.ts';
import { contentProblem, FALLBACK_TRASH, folded } from './file-names.ts';
import { freePath, PathCheck, type RealFacts, type RealFolder } from './real-folder.ts';
import { firstProblems } from './sentences.ts';

const MAX_BYTES = 20 * 1024 * 1024;
const MAX_CHANGES = 5000;

export interface Written {
  /** What has happened in the real folder, in order. `mode` is the one before. */
  readonly done: readonly FileChange[];
  /** The paths whose state the real folder now decides. The others exist only in the terminal. */
  readonly settled: readonly string[];
  readonly problems: readonly string[];
}

export function writeChanges(folder: RealFolder, changes: readonly FileChange[]): Promise<Written> {
  return new FolderWriter(folder).write(changes);
}

/**
 * For each file that the shell has moved, its new path by its old one. A move is a content that leaves one path and
 * appears at another.
 */
export function movesOf(changes: readonly FileChange[]): ReadonlyMap<string, string> {
  const targets = new Map<string, string[]>();
  for (const { path, entry } of changes.toReversed()) {
    if (typeof entry === 'string' && targets.get(entry)?.push(path) === undefined) targets.set(entry, [path]);
  }
  return new Map(
    changes.flatMap(({ path, before }) => {
      const target = typeof before === 'string' ? targets.get(before)?.pop() : undefined;
      return target === undefined ? [] : [[path, target] as const];
    }),
  );
}

/** Undefined for a file that is too large to compare, and for everything that is neither a file nor a folder. */
export async function entryAt(
  folder: RealFolder,
  path: string,
  facts: RealFacts | undefined,
): Promise<string | boolean | undefined> {
  if (facts === undefined || facts.type === 'folder') return facts !== undefined;
  return facts.type === 'file' && facts.sizeBytes <= MAX_BYTES ? folder.read(path) : undefined;
}

class FolderWriter {
  readonly #folder: RealFolder;
  readonly #check: PathCheck;
  readonly #done: FileChange[] = [];
  readonly #settled: string[] = [];
  readonly #problems: string[] = [];
  /** Whether each write so far has brought its content to the real folder. */
  readonly #hasArrived = new Map<string, boolean>();

  constructor(folder: RealFolder) {
    this.#folder = folder;
    this.#check = new PathCheck(folder);
  }

  /**
   * Writes come before removals, so that a moved file is always somewhere. Only a write that needs the name of a
   * removed file waits.
   */
  async write(changes: readonly FileChange[]): Promise<Written> {
    if (changes.length > MAX_CHANGES) {
      const problem = `The command has changed ${changes.length} files and folders, and the limit is ${MAX_CHANGES}. No real file has changed.`;
      return { done: [], settled: changes.map(({ path }) => path), problems: [problem] };
    }
    const moves = movesOf(changes);
    const removals = changes.filter(({ entry }) => entry === false);
    const writes = changes.filter(({ entry }) => entry !== false);
    const freed = new Set(removals.map(({ path }) => folded(path)));
    const waits = ({ path }: FileChange): boolean => pathsDownTo(folded(path)).some((each) => freed.has(each));
    for (const change of writes) if (!waits(change)) await this.#try(change, () => this.#write(change));
    for (const change of removals) await this.#try(change, () => this.#remove(change, moves.get(change.path)));
    for (const change of writes) if (waits(change)) await this.#try(change, () => this.#write(change));
    return { done: this.#done, settled: this.#settled, problems: firstProblems(this.#problems) };
  }

  /** `act` returns a sentence if the result differs from what the shell did. */
  async #try({ path, entry }: FileChange, act: () => Promise<string | undefined>): Promise<void> {
    try {
      if (entry !== false) this.#hasArrived.set(path, false);
      await this.#check.allow(path);
      const problem = await act();
      if (entry !== false) this.#hasArrived.set(path, true);
      if (problem !== undefined) this.#problems.push(problem);
      if (typeof entry !== 'string' || problem !== undefined) this.#settled.push(path);
    } catch (error) {
      this.#problems.push(`${path} has changed only in this terminal: ${textOf(error)}.`);
    }
  }

  async #write({ path, before, entry, mode }: FileChange): Promise<string | undefined> {
    const folder = this.#folder;
    const facts = await folder.facts(path);
    if (typeof entry !== 'string') {
      if (facts?.type !== 'folder') await this.#create(path, true, mode);
      return undefined;
    }
    const problem =
      entry.length > MAX_BYTES ? `it has more than ${MAX_BYTES / 1024 / 1024} MB` : contentProblem(path, entry);
    if (problem !== undefined) throw new Error(problem);
    const present = await entryAt(folder, path, facts);
    if (present === entry) return undefined;
    if (present === false) await this.#create(path, entry, mode);
    else if (present === before) {
      // A write that fails may have emptied the file.
      this.#note({ path, before, entry }, facts);
      await folder.write(path, entry, mode);
    } else {
      const copy = await freePath(folder, path, '.from-terminal');
      await this.#create(copy, entry, mode);
      return `${path} was kept, because it has also changed outside this terminal. The terminal's version is in ${copy}.`;
    }
    return undefined;
  }

  async #remove({ path, before }: FileChange, target: string | undefined): Promise<string | undefined> {
    const folder = this.#folder;
    const facts = await folder.facts(path);
    const present = await entryAt(folder, path, facts);
    if (present === false) return undefined;
    if (present !== before) return `${path} was kept, because it has also changed outside this terminal.`;
    if (present === true && (await folder.list(path)).length > 0)
      return `${path} was kept, because it has files that this terminal has not removed.`;
    if (folder.isUnsaved(path)) return `${path} was kept, because it has unsaved changes.`;
    const hasArrived = target === undefined ? undefined : this.#hasArrived.get(target);
    if (hasArrived === false) return `${path} was kept, because ${target} is not a real file.`;
    if (present === true || hasArrived === true) await folder.remove(path);
    else if (!(await folder.moveToTrash(path))) {
      await this.#copyToFallbackTrash(path, present, facts?.mode);
      await folder.remove(path);
    }
    this.#note({ path, before, entry: false }, facts);
    return undefined;
  }

  /** The file keeps its folders there. A name that is taken gets a number. */
  async #copyToFallbackTrash(path: string, content: string, mode: number | undefined): Promise<void> {
    const folder = this.#folder;
    const type = (await folder.facts(FALLBACK_TRASH))?.type ?? 'folder';
    if (type !== 'folder') throw new Error(`${FALLBACK_TRASH} is not a folder`);
    let copy = FALLBACK_TRASH;
    const names = path.split('/');
    for (const [at, name] of names.entries()) {
      copy += `/${name}`;
      if (at === names.length - 1 || (await folder.facts(copy))?.type !== 'folder')
        copy = await freePath(folder, copy, '');
    }
    await this.#create(copy, content, mode);
    const notice = `This folder has no trash, so removed files go to ${FALLBACK_TRASH} in it.`;
    if (!this.#problems.includes(notice)) this.#problems.push(notice);
  }

  /** Also creates the folders above, so that an undo knows them. */
  async #create(path: string, entry: string | true, mode: number | undefined): Promise<void> {
    const folder = this.#folder;
    for (const above of pathsDownTo(path).slice(0, -1)) {
      if ((await folder.facts(above)) !== undefined) continue;
      await folder.makeFolder(above);
      this.#note({ path: above, before: false, entry: true });
    }
    await (entry === true ? folder.makeFolder(path, mode) : folder.write(path, entry, mode));
    this.#note({ path, before: false, entry });
  }

  #note(change: FileChange, before?: RealFacts): void {
    this.#done.push({ ...change, ...(before?.mode !== undefined && { mode: before.mode }) });
  }
}

/** `a/b/c` gives `a`, `a/b` and `a/b/c`. */
function pathsDownTo(path: string): readonly string[] {
  return [...path.matchAll(/\/|$/g)].map(({ index }) => path.slice(0, index));
}
