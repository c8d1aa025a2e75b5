// Reads and writes files in a browser, through the file system of VS Code or of the page.
import { decodeText, MAX_FILE_BYTES, sourceText } from '../../lab-cluster/base/text/file-text.ts';
import { vscode } from '../vscode.ts';
import { partsOfPath, pathOfParts } from './browser-paths.ts';
import type { Files, FolderEntry } from './host-types.ts';

export function uriOfPath(path: string): vscode.Uri {
  return vscode.Uri.from(partsOfPath(path));
}

export class BrowserFiles implements Files {
  readonly #indexes = new Map<string, string>();
  /** The sizes of the files in walkthroughs/. A web server lists no folders. */
  #shipped: ReadonlyMap<string, number> = new Map();

  /** Fetches what the extension reads without waiting. */
  async prepare(extensionUri: vscode.Uri): Promise<void> {
    const root = pathOfParts(extensionUri).replace(/\/$/, '');
    const indexes = ['course.json', 'exam-tasks.json', 'paths.json'].map((name) => `${root}/dist/extension/${name}`);
    const [sizes] = await Promise.all([
      extensionUri.scheme === 'file' ? '{}' : this.readText(`${root}/dist/extension/walkthroughs.json`),
      ...indexes.map(async (file) => this.#indexes.set(file, await this.readText(file))),
    ]);
    const listed = Object.entries(JSON.parse(sizes) as Record<string, number>);
    this.#shipped = new Map(listed.map(([name, size]) => [`${root}/walkthroughs/${name}`, size]));
  }

  exists(path: string): Promise<boolean> {
    return this.sizeOf(path).then(
      () => true,
      () => false,
    );
  }

  async list(folder: string): Promise<readonly FolderEntry[]> {
    const below = [...this.#shipped.keys()].filter((file) => file.startsWith(`${folder}/`));
    const names = new Set(below.map((file) => file.slice(folder.length + 1).replace(/\/.*/, '')));
    if (names.size > 0)
      return [...names].map((name) => ({ name, type: this.#shipped.has(`${folder}/${name}`) ? 'file' : 'folder' }));
    const { File, Directory } = vscode.FileType;
    const entries = await vscode.workspace.fs.readDirectory(uriOfPath(folder));
    return entries
      .toSorted(([a], [b]) => (a < b ? -1 : 1))
      .map(([name, type]) => ({ name, type: type === File ? 'file' : type === Directory ? 'folder' : 'other' }));
  }

  async sizeOf(file: string): Promise<number> {
    return this.#shipped.get(file) ?? (await vscode.workspace.fs.stat(uriOfPath(file))).size;
  }

  async readText(file: string): Promise<string> {
    return decodeText(await vscode.workspace.fs.readFile(uriOfPath(file)), file);
  }

  async readSource(file: string): Promise<string> {
    return sourceText(await vscode.workspace.fs.readFile(uriOfPath(file)));
  }

  shippedText(file: string): string | undefined {
    return this.#indexes.get(file);
  }

  async readManifest(file: string): Promise<string | undefined> {
    try {
      return (await this.sizeOf(file)) > MAX_FILE_BYTES ? undefined : await this.readSource(file);
    } catch {
      return undefined;
    }
  }

  async writeText(file: string, text: string): Promise<void> {
    await vscode.workspace.fs.writeFile(uriOfPath(file), new TextEncoder().encode(text));
  }

  /** A browser's storage belongs to one user, and replaces a file in one transaction. */
  writePrivate(file: string, text: string): Promise<void> {
    return this.writeText(file, text);
  }

  async remove(file: string): Promise<void> {
    if (await this.exists(file)) await vscode.workspace.fs.delete(uriOfPath(file));
  }
}
