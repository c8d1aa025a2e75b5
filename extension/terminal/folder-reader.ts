// Finds what has changed in a folder since the terminal last got its files. An open document counts with its unsaved text.
import { vscode } from '../vscode.ts';
import type { FileUpdate } from '../../lab-cluster/index.ts';

const MB = 1024 * 1024;
const LIMITS = { entries: 2000, fileBytes: MB, totalBytes: 20 * MB };
const MOST_NAMED = 3;

export const FALLBACK_TRASH = '.kubelab-trash';
/** The terminal neither reads nor writes these folders. Real programs run what some of their files say. */
const LEFT_OUT: ReadonlySet<string> = new Set(['.git', '.vscode', 'node_modules', FALLBACK_TRASH]);

export function isLeftOut(name: string): boolean {
  return LEFT_OUT.has(name.toLowerCase());
}

export function unsavedDocument(uri: vscode.Uri): vscode.TextDocument | undefined {
  return vscode.workspace.textDocuments.find((document) => document.isDirty && String(document.uri) === String(uri));
}

/** What the user sees in the file, with one character for each byte. */
export async function contentOf(uri: vscode.Uri): Promise<string> {
  return Buffer.from(unsavedDocument(uri)?.getText() ?? (await vscode.workspace.fs.readFile(uri))).toString('latin1');
}

export function statOf(uri: vscode.Uri): Promise<vscode.FileStat | undefined> {
  return Promise.resolve(vscode.workspace.fs.stat(uri)).catch(() => undefined);
}

interface Listing {
  /** By path: a text that changes with the file. A folder comes before its content. */
  readonly versions: ReadonlyMap<string, string>;
  readonly problems: readonly string[];
}

const FOLDER = 'folder';

export class FolderReader {
  readonly #root: vscode.Uri;
  #sent = new Map<string, string>();
  readonly #toldProblems = new Set<string>();

  constructor(root: vscode.Uri) {
    this.#root = root;
  }

  /** The next `read` returns this path again. Without a path, all files. */
  forget(path?: string): void {
    if (path !== undefined) return void this.#sent.set(path, '');
    this.#sent.clear();
    this.#toldProblems.clear();
  }

  /** Each problem is returned once. */
  async read(): Promise<{ readonly updates: readonly FileUpdate[]; readonly problems: readonly string[] }> {
    const { versions, problems } = await this.#list();
    const sent = this.#sent;
    this.#sent = new Map(versions);
    const removed = [...sent.keys()].filter((path) => !versions.has(path)).sort((left, right) => (left < right ? 1 : -1));
    const changed = [...versions].filter(([path, version]) => sent.get(path) !== version);
    const read = changed.map(async ([path, version]) => ({
      path,
      entry: version === FOLDER || (await contentOf(vscode.Uri.joinPath(this.#root, path)).catch(() => false)),
    }));
    const news = problems.filter((problem) => !this.#toldProblems.has(problem));
    for (const problem of news) this.#toldProblems.add(problem);
    return { updates: [...removed.map((path) => ({ path, entry: false })), ...(await Promise.all(read))], problems: news };
  }

  /** Lists one level after the other, so that a limit leaves out the deepest files. */
  async #list(): Promise<Listing> {
    const versions = new Map<string, string>();
    const large: string[] = [];
    const links: string[] = [];
    const folders = [''];
    let totalBytes = 0;
    let cutAt: string | undefined;
    for (const folder of folders) {
      const names = await Promise.resolve(vscode.workspace.fs.readDirectory(vscode.Uri.joinPath(this.#root, folder))).catch(() => []);
      const paths = names.flatMap(([name]) => (isLeftOut(name) ? [] : [folder + name])).sort();
      cutAt = paths[LIMITS.entries - versions.size];
      const uris = paths.slice(0, LIMITS.entries - versions.size).map((path) => vscode.Uri.joinPath(this.#root, path));
      for (const [at, stat] of (await Promise.all(uris.map(statOf))).entries()) {
        const path = paths[at] ?? '';
        if (stat?.type === vscode.FileType.Directory) {
          versions.set(path, FOLDER);
          folders.push(`${path}/`);
        } else if (stat?.type !== vscode.FileType.File) {
          if (((stat?.type ?? 0) & vscode.FileType.SymbolicLink) !== 0) links.push(path);
        } else if (stat.size > LIMITS.fileBytes) large.push(path);
        else if ((totalBytes += stat.size) > LIMITS.totalBytes) cutAt ??= path;
        else versions.set(path, `${stat.mtime} ${stat.size} ${unsavedDocument(uris[at] ?? this.#root)?.version}`);
      }
      if (cutAt !== undefined) break;
    }
    const limit = `${LIMITS.entries} files and folders, with ${LIMITS.totalBytes / MB} MB`;
    const problems = [
      ...(large.length > 0 ? [`This terminal lacks files over ${LIMITS.fileBytes / MB} MB: ${named(large)}.`] : []),
      ...(links.length > 0 ? [`This terminal lacks symbolic links: ${named(links)}.`] : []),
      ...(cutAt === undefined ? [] : [`This terminal has only the first ${limit}. Right-click a smaller folder to open a terminal there.`]),
    ];
    return { versions, problems };
  }
}

function named(paths: readonly string[]): string {
  return `${paths.slice(0, MOST_NAMED).join(', ')}${paths.length > MOST_NAMED ? ` and ${paths.length - MOST_NAMED} more` : ''}`;
}
