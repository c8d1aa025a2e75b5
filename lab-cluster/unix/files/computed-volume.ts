// A file system whose content is computed when a process reads it, like /proc.
import type { Bytes, OpenFile } from '../program.ts';
import type { FilesUser } from './files-user.ts';
import type { ComputedWrite, FolderInode, Inode } from './inode.ts';
import { ROOT, Volume } from './volume.ts';

export type ComputedNode =
  | { readonly type: 'file'; readonly read: (user: FilesUser) => Bytes; readonly write?: ComputedWrite }
  | { readonly type: 'link'; readonly target: (user: FilesUser) => Bytes; readonly file?: OpenFile }
  | ComputedFolder;

export interface ComputedFolder {
  readonly type: 'folder';
  names(user: FilesUser): readonly Bytes[];
  find(name: Bytes, user: FilesUser): ComputedNode | undefined;
}

/** A folder with fixed names. */
export function computedFolder(entries: Readonly<Record<string, ComputedNode>>): ComputedFolder {
  const byName = new Map(Object.entries(entries));
  return { type: 'folder', names: () => [...byName.keys()], find: (name) => byName.get(name) };
}

const NO_ENTRIES = new Map<Bytes, number>();
const MODES = { file: 0o444, folder: 0o555, link: 0o777 } as const;

export class ComputedVolume extends Volume {
  readonly #createRoot: () => ComputedFolder;
  #root: ComputedFolder | undefined;
  readonly #nodes = new WeakMap<Inode, ComputedFolder>();

  readonly #clock: { readonly nowS: number };

  /** `createRoot` is called when a process first looks into the volume. Many containers never do. */
  constructor(clock: { readonly nowS: number }, createRoot: () => ComputedFolder) {
    super({ maxBytes: 0, maxFiles: 0 });
    this.#clock = clock;
    this.#createRoot = createRoot;
  }

  override lookUp(folder: FolderInode, name: Bytes, user: FilesUser): Inode | undefined {
    const node = this.#folder(folder).find(name, user);
    if (node === undefined) return undefined;
    const number = numberOf(folder.number, name);
    const { nowS } = this.#clock;
    const common = {
      number,
      mode: MODES[node.type],
      uid: 0,
      gid: 0,
      modifiedAt: nowS,
      accessedAt: nowS,
      changedAt: nowS,
      links: 1,
    };
    if (node.type === 'file') {
      return {
        ...common,
        ...(node.write && { mode: 0o644, write: node.write }),
        type: 'computed',
        get content() {
          return node.read(user);
        },
      };
    }
    if (node.type === 'link')
      return { ...common, type: 'link', target: node.target(user), ...(node.file && { file: node.file }) };
    const inode: Inode = { ...common, type: 'folder', entries: NO_ENTRIES, parent: folder.number };
    this.#nodes.set(inode, node);
    return inode;
  }

  override names(folder: FolderInode, user: FilesUser): readonly Bytes[] {
    return this.#folder(folder).names(user);
  }

  /** Changes have no effect: the next reader gets a new inode. */
  override edit<T extends Inode>(inode: T): T {
    return inode;
  }

  #folder(inode: FolderInode): ComputedFolder {
    return this.#nodes.get(inode) ?? (this.#root ??= this.#createRoot());
  }
}

/** The same number for the same path. */
function numberOf(folder: number, name: Bytes): number {
  let hash = Math.imul(folder, 0x01000193) ^ name.length;
  for (let i = 0; i < name.length; i++) hash = Math.imul(hash ^ name.charCodeAt(i), 0x01000193);
  return (hash >>> 0) + ROOT + 1;
}
