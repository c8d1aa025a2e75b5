// A real folder that only the file system of VS Code reaches: in a virtual workspace, or in a browser. It has no
// permission bits.
import { vscode } from '../vscode.ts';
import { fromByteArray, toByteArray } from '../../lab-cluster/base/text/byte-text.ts';
import type { RealFacts, RealFolder } from '../terminal/real-folder.ts';

export class VirtualFolder implements RealFolder {
  readonly platform: string;
  readonly #root: vscode.Uri;

  constructor(root: vscode.Uri, platform: string) {
    this.#root = root;
    this.platform = platform;
  }

  async facts(path: string): Promise<RealFacts | undefined> {
    const stat = await Promise.resolve(vscode.workspace.fs.stat(this.#uri(path))).catch(() => undefined);
    if (stat === undefined) return undefined;
    const { File, Directory, SymbolicLink } = vscode.FileType;
    const type =
      stat.type === File
        ? 'file'
        : stat.type === Directory
          ? 'folder'
          : (stat.type & SymbolicLink) === 0
            ? 'other'
            : 'link';
    return { type, sizeBytes: stat.size, version: `${stat.mtime} ${stat.size}` };
  }

  async list(path: string): Promise<readonly string[]> {
    return (await vscode.workspace.fs.readDirectory(this.#uri(path))).map(([name]) => name);
  }

  async read(path: string): Promise<string> {
    return fromByteArray(await vscode.workspace.fs.readFile(this.#uri(path)));
  }

  isUnsaved(): boolean {
    return false;
  }

  async write(path: string, content: string): Promise<void> {
    await vscode.workspace.fs.writeFile(this.#uri(path), toByteArray(content));
  }

  async makeFolder(path: string): Promise<void> {
    await vscode.workspace.fs.createDirectory(this.#uri(path));
  }

  async remove(path: string): Promise<void> {
    await vscode.workspace.fs.delete(this.#uri(path));
  }

  moveToTrash(): Promise<boolean> {
    return Promise.resolve(false);
  }

  #uri(path: string): vscode.Uri {
    return vscode.Uri.joinPath(this.#root, path.replace(/\/$/, ''));
  }
}
