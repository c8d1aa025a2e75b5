// A folder of the real computer, and the check that keeps a path inside it. It knows nothing of VS Code.
import { posix } from '../../lab-cluster/base/text/slash-paths.ts';
import { nameProblem } from './file-names.ts';

export interface RealFacts {
  readonly type: 'file' | 'folder' | 'link' | 'other';
  readonly sizeBytes: number;
  /** Changes with the file. */
  readonly version: string;
  /** The permission bits, if the disk has them. */
  readonly mode?: number;
}

/** Paths are relative, with slashes. A content has one character for each byte. */
export interface RealFolder {
  /** Decides which names are allowed. */
  readonly platform: string;
  /** Does not follow a link. Undefined if nothing is there. */
  facts(path: string): Promise<RealFacts | undefined>;
  list(path: string): Promise<readonly string[]>;
  /** What the user sees in the file, with its unsaved changes. */
  read(path: string): Promise<string>;
  isUnsaved(path: string): boolean;
  /** Also creates the folders above, like `makeFolder`. */
  write(path: string, content: string, mode?: number): Promise<void>;
  makeFolder(path: string, mode?: number): Promise<void>;
  /** Removes a file or an empty folder. */
  remove(path: string): Promise<void>;
  /** Returns false if the computer has no trash for it. */
  moveToTrash(path: string): Promise<boolean>;
}

/** Checks the paths of one operation. It remembers the names in each folder, so that many paths cost one listing. */
export class PathCheck {
  readonly #folder: RealFolder;
  readonly #listings = new Map<string, ReadonlySet<string>>();

  constructor(folder: RealFolder) {
    this.#folder = folder;
  }

  /** Throws an error if a name is not allowed, or if the path is not the real path of what it leads to. */
  async allow(path: string): Promise<void> {
    const problem = path.split('/').flatMap((name) => nameProblem(name, this.#folder.platform) ?? [])[0];
    if (problem !== undefined) throw new Error(problem);
    await this.allowAnyName(path);
  }

  /**
   * A name that exists, but that its folder does not list, belongs to another file: `GIT~1` to `.git`, or `readme` to
   * `README`.
   */
  async allowAnyName(path: string): Promise<void> {
    let above = '';
    for (const name of path.split('/')) {
      const facts = await this.#folder.facts(above + name);
      if (facts === undefined) return;
      if (facts.type === 'link') throw new Error(`${name} is a symbolic link`);
      if (!(await this.#isListed(above, name.normalize('NFC'))))
        throw new Error(`on this disk, ${name} is another name for an existing file or folder`);
      above += `${name}/`;
    }
  }

  /** Throws an error only for a link. Other obstacles may be files that the caller is about to delete. */
  async refuseLinks(path: string): Promise<void> {
    let above = '';
    for (const name of path.split('/')) {
      const facts = await this.#folder.facts(above + name);
      if (facts?.type === 'link') throw new Error(`${name} is a symbolic link`);
      if (facts?.type !== 'folder') return;
      above += `${name}/`;
    }
  }

  /** HFS+ lists an umlaut as two characters. */
  async #isListed(folder: string, name: string): Promise<boolean> {
    if (this.#listings.get(folder)?.has(name) === true) return true;
    const names = new Set((await this.#folder.list(folder)).map((each) => each.normalize('NFC')));
    this.#listings.set(folder, names);
    return names.has(name);
  }
}

/** `web.yaml` becomes `web.MARK.yaml`, with a number if that exists. */
export async function freePath(folder: RealFolder, path: string, mark: string): Promise<string> {
  const extension = posix.extname(path);
  for (let number = 1; ; number++) {
    const free = `${path.slice(0, path.length - extension.length)}${mark}${number === 1 ? '' : `-${number}`}${extension}`;
    if ((await folder.facts(free)) === undefined) return free;
  }
}
