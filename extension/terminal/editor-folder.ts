// A real folder as VS Code shows it: with unsaved text and the trash. It may be on a disk, or in a virtual workspace.
import { vscode } from '../vscode.ts';
import { DiskFolder } from './disk-folder.ts';
import type { RealFacts, RealFolder } from './real-folder.ts';

export class EditorFolder implements RealFolder {
  readonly platform = process.platform;
  readonly #root: vscode.Uri;
  /** Undefined in a virtual workspace. */
  readonly #disk: DiskFolder | undefined;

  constructor(root: vscode.Uri) {
    this.#root = root;
    this.#disk = root.scheme === 'file' ? new DiskFolder(root.fsPath) : undefined;
  }

  async facts(path: string): Promise<RealFacts | undefined> {
    const facts = await (this.#disk?.facts(path) ?? virtualFacts(this.#uri(path)));
    return facts && { ...facts, version: `${facts.version} ${this.#unsaved(path)?.version}` };
  }

  async list(path: string): Promise<readonly string[]> {
    return this.#disk?.list(path) ?? (await vscode.workspace.fs.readDirectory(this.#uri(path))).map(([name]) => name);
  }

  async read(path: string): Promise<string> {
    return Buffer.from(this.#unsaved(path)?.getText() ?? (await vscode.workspace.fs.readFile(this.#uri(path)))).toString('latin1');
  }

  isUnsaved(path: string): boolean {
    return this.#unsaved(path) !== undefined;
  }

  async write(path: string, content: string, mode?: number): Promise<void> {
    const bytes = Buffer.from(content, 'latin1');
    const document = this.#document(path);
    if (document === undefined && this.#disk !== undefined && mode !== undefined) return this.#disk.write(path, content, mode);
    // A write through VS Code makes it reload the document, and also works for the hidden files of Windows.
    await (document?.isDirty === true ? replaceText(document, bytes.toString()) : vscode.workspace.fs.writeFile(this.#uri(path), bytes));
    await this.#disk?.changeMode(path, mode);
  }

  async makeFolder(path: string, mode?: number): Promise<void> {
    await (this.#disk?.makeFolder(path, mode) ?? vscode.workspace.fs.createDirectory(this.#uri(path)));
  }

  async remove(path: string): Promise<void> {
    await (this.#disk?.remove(path) ?? vscode.workspace.fs.delete(this.#uri(path)));
  }

  /** Remote workspaces have no trash, and some disks have none either. */
  async moveToTrash(path: string): Promise<boolean> {
    if (vscode.env.remoteName !== undefined) return false;
    return vscode.workspace.fs.delete(this.#uri(path), { useTrash: true }).then(
      () => true,
      () => false,
    );
  }

  #uri(path: string): vscode.Uri {
    return vscode.Uri.joinPath(this.#root, path);
  }

  #document(path: string): vscode.TextDocument | undefined {
    const wanted = String(this.#uri(path));
    return vscode.workspace.textDocuments.find(({ uri }) => String(uri) === wanted);
  }

  #unsaved(path: string): vscode.TextDocument | undefined {
    const document = this.#document(path);
    return document?.isDirty === true ? document : undefined;
  }
}

async function virtualFacts(uri: vscode.Uri): Promise<RealFacts | undefined> {
  const stat = await Promise.resolve(vscode.workspace.fs.stat(uri)).catch(() => undefined);
  if (stat === undefined) return undefined;
  const { File, Directory, SymbolicLink } = vscode.FileType;
  const type = stat.type === File ? 'file' : stat.type === Directory ? 'folder' : (stat.type & SymbolicLink) === 0 ? 'other' : 'link';
  return { type, sizeBytes: stat.size, version: `${stat.mtime} ${stat.size}` };
}

/** The shell has seen the unsaved text. Its result replaces that text, as an edit that the user can undo. */
async function replaceText(document: vscode.TextDocument, text: string): Promise<void> {
  const edit = new vscode.WorkspaceEdit();
  // An edit alone would get the line ends of the document.
  const lineEnds = vscode.TextEdit.setEndOfLine(text.includes('\r\n') ? vscode.EndOfLine.CRLF : vscode.EndOfLine.LF);
  edit.set(document.uri, [vscode.TextEdit.replace(new vscode.Range(0, 0, document.lineCount, 0), text), lineEnds]);
  if (!(await vscode.workspace.applyEdit(edit))) throw new Error('the editor rejected the change');
  await document.save();
}
