// The files of a Git revision, at the paths that they have in the working tree.
import { lstatSync } from 'node:fs';
import { MAX_FILE_BYTES, sourceText } from '../../../base/text/file-text.ts';
import { isBelow } from '../../../clients/rendering/is-below.ts';
import { cached } from '../../project/files/listing.ts';
import { looksLikeManifest } from '../../validation/is-manifest.ts';
import { folderOf } from '../../validation/warnings/folders.ts';
import { diskFiles } from '../disk-files.node.ts';
import { checkedOut, type Repository } from './checked-out.node.ts';
import { CommitTree, type Entry, hasHash } from './commit-tree.node.ts';
import { conversionsOf } from './conversions.node.ts';
import { dependencyChange } from './packed-dependency.ts';
import type { Revision, RevisionFiles, UnreadFile } from './revision-types.ts';
import { WorkingTree } from './working-tree.node.ts';

/** Where a path leads. `path` has no links. */
type Target =
  | { readonly type: 'file' | 'folder'; readonly path: string; readonly repository: Repository }
  /** Read from the disk. `unmanaged`: Git's own files, and a submodule that cannot be read. */
  | { readonly type: 'outside' | 'ignored' | 'unmanaged'; readonly path: string };

const disk = diskFiles();

/** It starts no process before the first read. */
export function revisionFiles(revision: Revision): RevisionFiles {
  return new RevisionReader(revision).files;
}

/** The search for applications also reads the output of builds. */
function mayReachCluster(path: string): boolean {
  return /\.(?:ya?ml|tgz|properties)$|\.env\b[^/]*$/i.test(path) || looksLikeManifest(disk.text(path) ?? '');
}

function repositoryAt(top: string, commit: string): Repository {
  const tree = new CommitTree(top, commit);
  const conversions = cached(() => conversionsOf(top, [...tree.entries.keys()]));
  return { top, tree, working: new WorkingTree(top), conversionOf: (path) => conversions()(path) };
}

class RevisionReader {
  /** Callers copy its functions with `...`. */
  readonly files: RevisionFiles = {
    text: (path) => {
      const bytes = this.#bytes(path);
      return bytes === undefined || bytes.length > MAX_FILE_BYTES ? undefined : sourceText(bytes);
    },
    bytes: (path) => this.#bytes(path),
    names: (path) => this.#names(path),
    realPath: (path) => this.#find(path)?.path,
    unread: (named = []) => this.#unread(named),
    borrowed: () => [...this.#borrowed].filter((path) => !this.#gaps.has(path) && mayReachCluster(path)),
    ignored: () => this.#ignored(),
    statusOf: (path) => this.#statusOf(path),
    isTracked: (path) => this.#isTracked(path),
  };
  readonly #borrowed = new Set<string>();
  readonly #revision: Revision;
  readonly #gaps = new Map<string, UnreadFile['reason']>();
  readonly #read = new Set<string>();
  readonly #targets = new Map<string, Target | undefined>();
  readonly #repositories = new Map<string, Repository>();

  constructor(revision: Revision) {
    this.#revision = revision;
  }

  #bytes(path: string): Uint8Array | undefined {
    const target = this.#find(path);
    this.#read.add(target?.path ?? path);
    if (target === undefined || target.type === 'folder') return undefined;
    const today = disk.bytes(target.path);
    if (target.type === 'ignored' && today !== undefined) this.#borrowed.add(path);
    const content = target.type === 'file' ? checkedOut(target.repository, target.path, today) : today;
    if (typeof content !== 'string') return content;
    this.#gaps.set(path, content);
    return today;
  }

  #names(path: string): readonly string[] | undefined {
    const target = this.#find(path);
    if (target === undefined || target.type === 'file') return undefined;
    const exists = (name: string): boolean =>
      !name.endsWith('.tgz') || this.#find(`${target.path}/${name}`) !== undefined;
    if (target.type !== 'folder')
      return disk.names(target.path)?.filter((name) => target.type !== 'ignored' || exists(name));
    const { tree, working } = target.repository;
    const [old, today] = [new Set(tree.names.get(target.path)), new Set(disk.names(target.path))];
    const kept = [...old].filter(
      (name) => today.has(name) || working.staged(`${target.path}/${name}`)?.isSkipped !== true,
    );
    const added = [...today].filter(
      (name) => !old.has(name) && (name === '.git' || working.isIgnored(`${target.path}/${name}`)),
    );
    return [...kept, ...added.filter(exists)].sort();
  }

  #unread(named: readonly string[]): readonly UnreadFile[] {
    const isUsed = (folder: string): boolean =>
      named.some((each) => isBelow(folder, this.#find(each)?.path ?? each)) ||
      [...this.#read].some((each) => isBelow(each, folder));
    for (const { tree, working } of this.#repositories.values())
      for (const path of working.skipped())
        if (working.staged(path)?.hash !== tree.entries.get(path)?.hash && mayReachCluster(path))
          this.#gaps.set(path, 'sparse');
    return [...this.#gaps].flatMap(([path, reason]) =>
      reason === 'filter' || reason === 'partial clone' || isUsed(path) ? [{ path, reason }] : [],
    );
  }

  #ignored(): ReturnType<RevisionFiles['ignored']> {
    const top = this.#find(this.#revision.top);
    if (top?.type !== 'folder') return { today: [], old: [] };
    const today = [...top.repository.working.ignored()];
    return { today, old: today.filter((path) => !top.repository.tree.entries.has(path)) };
  }

  #statusOf(path: string): ReturnType<RevisionFiles['statusOf']> {
    const type = this.#find(path)?.type;
    if (type !== undefined) return type === 'outside' || type === 'ignored' ? type : 'tracked';
    const real = disk.realPath?.(path) ?? path;
    const around = [...this.#repositories.values()].findLast(({ top }) => isBelow(real, top));
    return around === undefined ? 'outside' : around.working.staged(real) === undefined ? 'untracked' : 'tracked';
  }

  #isTracked(path: string): boolean {
    if (this.#statusOf(path) !== 'tracked' || this.#find(path)?.type === 'unmanaged') return false;
    const { working } = [...this.#repositories.values()].findLast(({ top }) => isBelow(path, top)) ?? {};
    return (
      disk.realPath?.(path) === undefined ||
      (working?.staged(path) !== undefined && working.filtered(path) === undefined)
    );
  }

  #find(path: string): Target | undefined {
    if (!this.#targets.has(path)) {
      // A loop of links ends here.
      this.#targets.set(path, undefined);
      this.#targets.set(path, this.#resolve(path));
    }
    return this.#targets.get(path);
  }

  #resolve(path: string): Target | undefined {
    const { top, commit } = this.#revision;
    if (path === top) return this.#open(top, commit) ?? this.#unknown(top, 'partial clone');
    // The root, a drive, or a network share of Windows.
    if (/^(?:|[a-z]:|\/\/[^/]+\/[^/]+)$/i.test(path)) return this.#onDisk('outside', path);
    const parent = path.includes('/') ? this.#find(folderOf(path)) : undefined;
    const name = path.slice(path.lastIndexOf('/') + 1);
    if (parent === undefined || parent.type === 'file') return undefined;
    if (name === '' || name === '.') return parent;
    if (name === '..') return this.#find(folderOf(parent.path));
    const child = `${parent.path}/${name}`;
    return 'repository' in parent ? this.#inCommit(parent.repository, child) : this.#onDisk(parent.type, child);
  }

  /** A link on the disk may lead into the repository. */
  #onDisk(type: 'outside' | 'ignored' | 'unmanaged', path: string): Target | undefined {
    const real = disk.realPath?.(path)?.replace(/\/$/, '');
    if (real === undefined) return undefined;
    const change = type === 'ignored' ? dependencyChange(path, this.files, disk) : undefined;
    // helm would install an archive that the chart does not list.
    if (change === 'added') return undefined;
    if (change === 'changed') this.#gaps.set(path, 'dependency');
    return isBelow(real, this.#revision.top) && (real !== path || type === 'outside')
      ? this.#find(real)
      : { type, path: real };
  }

  #inCommit(repository: Repository, path: string): Target | undefined {
    const entry = repository.tree.entries.get(path);
    if (entry === undefined) return this.#notCommitted(repository, path);
    if (entry.type === 'submodule') return this.#submodule(repository, path, entry);
    if (entry.type !== 'link') return { type: entry.type, path, repository };
    // Without the right to create links, Git for Windows writes the target into a plain file.
    const today = disk.bytes(path);
    if (today !== undefined && lstatSync(path).isFile() && hasHash(today, entry.hash))
      return { type: 'file', path, repository };
    const target = repository.tree.content(path)?.toString();
    if (target === undefined) return this.#unknown(path, 'partial clone');
    return this.#find(/^(?:[a-z]:)?\//i.test(target) ? target : `${folderOf(path)}/${target}`);
  }

  #notCommitted({ working }: Repository, path: string): Target | undefined {
    const real = disk.realPath?.(path);
    if (real === undefined) return undefined;
    if (path.endsWith('/.git')) return this.#onDisk('unmanaged', path);
    if (working.isIgnored(path)) return this.#onDisk('ignored', path);
    // Windows and macOS accept other spellings of a name.
    const spelling = real.normalize();
    return spelling !== path && spelling.toLowerCase() === path.normalize().toLowerCase()
      ? this.#find(spelling)
      : undefined;
  }

  #submodule({ working }: Repository, path: string, { hash }: Entry): Target | undefined {
    const isCheckedOut = disk.names(path)?.includes('.git') === true && disk.realPath?.(path) === path;
    if (isCheckedOut) return this.#open(path, hash) ?? this.#unknown(path, 'submodule');
    return working.staged(path)?.hash === hash ? this.#onDisk('unmanaged', path) : this.#unknown(path, 'submodule');
  }

  #open(top: string, commit: string): Target | undefined {
    const repository = this.#repositories.get(top) ?? repositoryAt(top, commit);
    this.#repositories.set(top, repository);
    return repository.tree.isComplete ? { type: 'folder', path: top, repository } : undefined;
  }

  #unknown(path: string, reason: UnreadFile['reason']): Target | undefined {
    this.#gaps.set(path, reason);
    return this.#onDisk('unmanaged', path);
  }
}
