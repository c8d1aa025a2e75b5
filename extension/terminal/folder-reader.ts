// Finds what has changed in a real folder since the terminal last got its files.
import type { FileUpdate } from '../../lab-cluster/index.ts';
import { isLeftOut } from './file-names.ts';
import type { RealFacts, RealFolder } from './real-folder.ts';
import { named } from './sentences.ts';

const MB = 1024 * 1024;
const LIMITS = { entries: 2000, fileBytes: MB, totalBytes: 20 * MB };

interface Listing {
  /** By path. A folder comes before its content. */
  readonly found: ReadonlyMap<string, RealFacts>;
  readonly problems: readonly string[];
  /**
   * The folders that a limit has left unread, or read in part. Each ends with a slash, except the empty path of the
   * top.
   */
  readonly cutFolders: readonly string[];
}

export class FolderReader {
  readonly #folder: RealFolder;
  /** The version of each path that the terminal has. */
  #sent = new Map<string, string>();
  readonly #toldProblems = new Set<string>();

  constructor(folder: RealFolder) {
    this.#folder = folder;
  }

  /** The next `read` returns this path again. Without a path, all files. */
  forget(path?: string): void {
    if (path !== undefined) return void this.#sent.set(path, '');
    this.#sent.clear();
    this.#toldProblems.clear();
  }

  /** Each problem is returned once. */
  async read(): Promise<Omit<Listing, 'found'> & { readonly updates: readonly FileUpdate[] }> {
    const { found, problems, cutFolders } = await this.#list();
    const sent = this.#sent;
    this.#sent = new Map(
      [...found].map(([path, { type, version, mode }]) => [path, type === 'folder' ? `folder ${mode}` : version]),
    );
    const removed = [...sent.keys()].filter((path) => !found.has(path)).sort((left, right) => (left < right ? 1 : -1));
    const changed = [...found].filter(([path]) => sent.get(path) !== this.#sent.get(path));
    const read = changed.map(async ([path, { type, mode }]) => ({
      path,
      entry: type === 'folder' || (await this.#folder.read(path).catch(() => false)),
      ...(mode !== undefined && { mode }),
    }));
    const news = problems.filter((problem) => !this.#toldProblems.has(problem));
    for (const problem of news) this.#toldProblems.add(problem);
    return {
      updates: [...removed.map((path) => ({ path, entry: false })), ...(await Promise.all(read))],
      problems: news,
      cutFolders,
    };
  }

  /** Lists one level after the other, so that a limit leaves out the deepest files. */
  async #list(): Promise<Listing> {
    const found = new Map<string, RealFacts>();
    const large: string[] = [];
    const links: string[] = [];
    const folders = [''];
    let totalBytes = 0;
    let wholeFolders = 0;
    let cutAt: string | undefined;
    for (const folder of folders) {
      const names = await this.#folder.list(folder).catch(() => []);
      const paths = names.flatMap((name) => (isLeftOut(name) ? [] : [folder + name])).sort();
      const room = LIMITS.entries - found.size;
      cutAt = paths[room];
      for (const [at, facts] of (
        await Promise.all(paths.slice(0, room).map((path) => this.#folder.facts(path)))
      ).entries()) {
        const path = paths[at] ?? '';
        if (facts?.type === 'folder') {
          found.set(path, facts);
          folders.push(`${path}/`);
        } else if (facts?.type !== 'file') {
          if (facts?.type === 'link') links.push(path);
        } else if (facts.sizeBytes > LIMITS.fileBytes) large.push(path);
        else if ((totalBytes += facts.sizeBytes) > LIMITS.totalBytes) cutAt ??= path;
        else found.set(path, facts);
      }
      if (cutAt !== undefined) break;
      wholeFolders++;
    }
    const limit = `${LIMITS.entries} files and folders, with ${LIMITS.totalBytes / MB} MB`;
    const problems = [
      ...(large.length > 0
        ? [`This terminal leaves out files over ${LIMITS.fileBytes / MB} MB: ${named(large)}.`]
        : []),
      ...(links.length > 0 ? [`This terminal leaves out symbolic links: ${named(links)}.`] : []),
      ...(cutAt === undefined
        ? []
        : [`This terminal has only the first ${limit}. Right-click a smaller folder to open a terminal there.`]),
    ];
    return { found, problems, cutFolders: folders.slice(wholeFolders) };
  }
}
