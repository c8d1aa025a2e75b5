// The files of one commit. One process lists them, and a few more read those that are asked for.
import { createHash } from 'node:crypto';
import { folderOf, foldersAbove } from '../../validation/warnings/folders.ts';
import { isBelow } from '../../../clients/rendering/is-below.ts';
import { gitLines, runGit } from './run-git.node.ts';

export interface Entry {
  readonly type: 'file' | 'folder' | 'link' | 'submodule';
  readonly hash: string;
}

const TYPES: Readonly<Record<string, Entry['type']>> = { '040000': 'folder', '120000': 'link', '160000': 'submodule' };
const LIKELY_READ = /\.(?:ya?ml|json|tpl)$/i;
const FIRST_BATCH = 16;

/** Paths are absolute. */
export class CommitTree {
  readonly entries = new Map<string, Entry>();
  readonly names = new Map<string, string[]>();
  /** False if the clone lacks the commit or one of its folders. */
  readonly isComplete: boolean;
  readonly #top: string;
  readonly #contents = new Map<string, Buffer | undefined>();
  #batch = FIRST_BATCH;

  constructor(top: string, commit: string) {
    this.#top = top;
    const records = gitLines(top, ['ls-tree', '-r', '-t', '-z', commit]);
    this.isComplete = records !== undefined;
    this.names.set(top, []);
    for (const record of records ?? []) {
      const tab = record.indexOf('\t');
      const [mode = '', , hash = ''] = record.slice(0, tab).split(' ');
      const [path, type] = [`${top}/${record.slice(tab + 1)}`, TYPES[mode] ?? 'file'];
      const name = path.slice(path.lastIndexOf('/') + 1);
      // A checkout would reject these names.
      if (/^\.(?:\.|git)?$/i.test(name)) continue;
      this.entries.set(path, { type, hash });
      this.names.get(folderOf(path))?.push(name);
      if (type === 'folder') this.names.set(path, []);
    }
  }

  /** Undefined if the clone lacks it. Each process also reads four times as many nearby manifests as the one before. */
  content(path: string): Buffer | undefined {
    const hash = this.entries.get(path)?.hash ?? '';
    if (!this.#contents.has(hash)) this.#read([hash, ...this.#nearby(path)]);
    return this.#contents.get(hash);
  }

  #nearby(path: string): ReadonlySet<string> {
    const found = new Set<string>();
    const open = [...this.entries].filter(
      ([each, { type, hash }]) =>
        (type === 'link' || (type === 'file' && LIKELY_READ.test(each))) && !this.#contents.has(hash),
    );
    for (const folder of foldersAbove(path))
      for (const [each, { hash }] of open) if (found.size < this.#batch && isBelow(each, folder)) found.add(hash);
    this.#batch *= 4;
    return found;
  }

  /** Some versions of git stop at the first missing object, so the wanted one comes first. */
  #read(hashes: readonly [string, ...string[]]): void {
    const { output } = runGit(this.#top, ['cat-file', '--batch'], `${hashes.join('\n')}\n`);
    this.#contents.set(hashes[0], undefined);
    for (let at = 0, end = output.indexOf('\n'); end >= 0; end = output.indexOf('\n', at)) {
      const [hash = '', , size] = output.toString('latin1', at, end).split(' ');
      at = end + 1 + (size === undefined ? 0 : Number(size) + 1);
      if (at <= output.length)
        this.#contents.set(hash, size === undefined ? undefined : output.subarray(end + 1, at - 1));
    }
  }
}

/** Whether Git would store these bytes under this hash. */
export function hasHash(bytes: Uint8Array, hash: string | undefined): boolean {
  const digest = createHash(hash?.length === 64 ? 'sha256' : 'sha1');
  return digest.update(`blob ${bytes.length}\0`).update(bytes).digest('hex') === hash;
}
