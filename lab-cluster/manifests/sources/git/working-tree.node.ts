// What Git knows about today's files. Each kind of question starts one process, when it is first asked.
import { statSync } from 'node:fs';
import type { GitCheckout } from '../../project/project-types.ts';
import { foldersAbove } from '../../validation/warnings/folders.ts';
import { gitLines, runGit } from './run-git.node.ts';

interface Staged {
  readonly hash: string;
  /** A sparse checkout leaves it out. */
  readonly isSkipped: boolean;
}

const LIST_IGNORED = ['ls-files', '-z', '--others', '--ignored', '--exclude-standard', '--directory'] as const;

/** Undefined if git is missing, or refuses the repository, for example because another user owns it. */
export function askGit(top: string): GitCheckout | undefined {
  const ignored = ignoredBelow(top);
  if (ignored === undefined) return undefined;
  // On macOS, Git and the disk may encode an umlaut differently.
  const normalised = new Set([...ignored].map((path) => path.normalize()));
  const tree = new WorkingTree(top);
  return {
    isIgnored: (path) => [path, ...foldersAbove(path)].some((each) => normalised.has(each.normalize())),
    isTracked: (path) => tree.staged(path) !== undefined,
  };
}

function ignoredBelow(top: string): ReadonlySet<string> | undefined {
  const names = gitLines(top, LIST_IGNORED);
  return names && new Set(names.map((name) => `${top}/${name.replace(/\/$/, '')}`));
}

/** Paths are absolute. */
export class WorkingTree {
  readonly #top: string;
  #index: Map<string, Staged> | undefined;
  #ignored: ReadonlySet<string> | undefined;
  #filtered: ReadonlyMap<string, string> | undefined;

  constructor(top: string) {
    this.#top = top;
  }

  /** A folder has no hash, and is skipped if all its files are. */
  staged(path: string): Staged | undefined {
    this.#index ??= this.#readIndex();
    return this.#index.get(path);
  }

  isIgnored(path: string): boolean {
    return [path, ...foldersAbove(path)].some((each) => this.ignored().has(each));
  }

  ignored(): ReadonlySet<string> {
    return (this.#ignored ??= ignoredBelow(this.#top) ?? new Set());
  }

  /** The files that a sparse checkout leaves out. */
  skipped(): readonly string[] {
    this.#index ??= this.#readIndex();
    return [...this.#index].flatMap(([path, { isSkipped, hash }]) => (isSkipped && hash !== '' ? path : []));
  }

  /** For a file that passes through a filter, such as git-crypt or LFS: whether it was edited after Git last saw it. */
  filtered(path: string): { readonly isEdited: boolean } | undefined {
    this.#filtered ??= this.#readFiltered();
    const known = this.#filtered.get(path);
    if (known === undefined) return undefined;
    const { mtimeNs = 0n, size } = statSync(path, { bigint: true, throwIfNoEntry: false }) ?? {};
    const [seconds, rest] = [mtimeNs / 1_000_000_000n, mtimeNs % 1_000_000_000n];
    // Some builds of git record only seconds.
    return { isEdited: known !== `${seconds}:${rest} ${size}` && known !== `${seconds}:0 ${size}` };
  }

  #readIndex(): Map<string, Staged> {
    const index = new Map<string, Staged>();
    for (const record of gitLines(this.#top, ['ls-files', '-z', '-t', '--stage']) ?? []) {
      const [tag, , hash = ''] = record.split(' ', 3);
      const [path, isSkipped] = [`${this.#top}/${record.slice(record.indexOf('\t') + 1)}`, tag === 'S'];
      index.set(path, { hash, isSkipped });
      for (let end = path.lastIndexOf('/'); end >= this.#top.length && end > 0; end = path.lastIndexOf('/', end - 1)) {
        if (index.get(path.slice(0, end))?.isSkipped === false) break;
        index.set(path.slice(0, end), { hash: '', isSkipped });
      }
    }
    return index;
  }

  /** `git status` would run the filter, so we compare the time and the size that the index has. */
  #readFiltered(): ReadonlyMap<string, string> {
    const { output } = runGit(this.#top, [
      'ls-files',
      '-z',
      '--debug',
      '--',
      ':(exclude,attr:!filter)',
      ':(exclude,attr:-filter)',
    ]);
    const records = output.toString().matchAll(/([^\0]+)\0[^\0]*?mtime: (\S+)[^\0]*?size: (\d+).*\n/g);
    return new Map([...records].map(([, name, time, size]) => [`${this.#top}/${name}`, `${time} ${size}`]));
  }
}
