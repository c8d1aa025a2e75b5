// A real folder as VS Code shows it: with unsaved text and the trash. It may be on a disk, or in a virtual workspace.
import { shownText } from '../../lab-cluster/base/text/file-text.ts';
import { vscode } from '../vscode.ts';
import { host } from '#host';
import { toByteArray } from '../../lab-cluster/base/text/byte-text.ts';
import type { Disk } from '../host/host-types.ts';
import { VirtualFolder } from '../host/virtual-folder.ts';
import type { RealFacts, RealFolder } from './real-folder.ts';

export class EditorFolder implements RealFolder {
  readonly platform = host.platform;
  readonly #root: vscode.Uri;
  /** Undefined in a virtual workspace, and in a browser. */
  readonly #disk: Disk | undefined;
  readonly #saved: RealFolder;

  constructor(root: vscode.Uri) {
    this.#root = root;
    this.#disk = host.diskFolder(root);
    this.#saved = this.#disk ?? new VirtualFolder(root, this.platform);
  }

  async facts(path: string): Promise<RealFacts | undefined> {
    const facts = await this.#saved.facts(path);
    return facts && { ...facts, version: `${facts.version} ${this.#unsaved(path)?.version}` };
  }

  list(path: string): Promise<readonly string[]> {
    return this.#saved.list(path);
  }

  async read(path: string): Promise<string> {
    const typed = this.#unsaved(path)?.getText();
    return host.byteText(
      typed === undefined ? await vscode.workspace.fs.readFile(this.#uri(path)) : new TextEncoder().encode(typed),
    );
  }

  isUnsaved(path: string): boolean {
    return this.#unsaved(path) !== undefined;
  }

  async write(path: string, content: string, mode?: number): Promise<void> {
    const bytes = toByteArray(content);
    const document = this.#document(path);
    if (document === undefined && this.#disk !== undefined && mode !== undefined)
      return this.#disk.write(path, content, mode);
    // A write through VS Code makes it reload the document, and also works for the hidden files of Windows.
    await (document?.isDirty === true
      ? replaceText(document, bytes)
      : vscode.workspace.fs.writeFile(this.#uri(path), bytes));
    await this.#disk?.changeMode(path, mode);
  }

  async makeFolder(path: string, mode?: number): Promise<void> {
    await this.#saved.makeFolder(path, mode);
  }

  async remove(path: string): Promise<void> {
    await this.#saved.remove(path);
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

/** The shell has seen the unsaved text. Its result replaces that text, as an edit that the user can undo. */
async function replaceText(document: vscode.TextDocument, bytes: Uint8Array): Promise<void> {
  const text = shownText(bytes);
  const edit = new vscode.WorkspaceEdit();
  // An edit alone would get the line ends of the document.
  const lineEnds = vscode.TextEdit.setEndOfLine(text.includes('\r\n') ? vscode.EndOfLine.CRLF : vscode.EndOfLine.LF);
  edit.set(document.uri, [vscode.TextEdit.replace(new vscode.Range(0, 0, document.lineCount, 0), text), lineEnds]);
  if (!(await vscode.workspace.applyEdit(edit))) throw new Error('the editor rejected the change');
  await document.save();
}
