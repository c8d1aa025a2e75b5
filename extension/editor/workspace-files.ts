// Sends the YAML files of the workspace to the manifest worker, so that it can find the objects in them. Files are read
// at the first question that needs them, and again after they change.
import { host } from '#host';
import { sourceText } from '../../lab-cluster/base/text/file-text.ts';
import { maxCheckedCharacters } from '../../lab-cluster/clients/kubectl/yaml-text.ts';
import { Emitter } from '../lab/emitter.ts';
import { throttle } from '../lab/throttle.ts';
import { vscode } from '../vscode.ts';
import { ignoredAmong } from './ignored-files.ts';
import type { ManifestClient } from './manifest-client.ts';

export const yamlPattern = '**/*.{yaml,yml}';
const maxFiles = 1000;
/** While folders are created, the workspace is searched this often. */
const searchMs = 1000;

export class WorkspaceFiles implements vscode.Disposable {
  /** Whether a file has had an object of Flux or Argo CD. */
  hasGitOps = false;
  /** Whether the workspace has more files than are read. */
  isIncomplete = false;
  readonly #reader: ManifestClient;
  readonly #changed = new Map<string, vscode.Uri>();
  readonly #sent = new Set<string>();
  /** The files that Git ignores. Each text is read when it is first needed. */
  readonly #ignored = new Map<string, { readonly uri: vscode.Uri; text?: Promise<string | null> }>();
  readonly #changes = new Emitter<void>();
  readonly #diskChanges = new Emitter<vscode.Uri | undefined>();
  readonly #definitions = new Emitter<void>();
  #watching: vscode.Disposable | undefined;
  #sending: Promise<void> = Promise.resolve();

  constructor(reader: ManifestClient) {
    this.#reader = reader;
  }

  /** Fires when the worker's files have become outdated, after the first `send`. */
  readonly onChange = this.#changes.event;
  /** The same without the edits in open files. Without a URI, any file may have changed. */
  readonly onChangeOnDisk = this.#diskChanges.event;
  /** Fires when the worker has got or lost a file with CustomResourceDefinitions. */
  readonly onDefinitions = this.#definitions.event;

  /** Resolves when the worker has the present text of all files. */
  send(): Promise<void> {
    // After a failure, the next call starts from the beginning.
    this.#sending = this.#sending.then(() => this.#sendChanges()).catch(() => this.dispose());
    return this.#sending;
  }

  /** For a rename, because a Secret that Git ignores still belongs to its application. Call `send` first. */
  async ignoredManifests(): Promise<readonly { readonly file: string; readonly text: string }[]> {
    const read = [...this.#ignored].map(async ([file, entry]) => ({
      file,
      text: await (entry.text ??= manifestText(entry.uri)),
    }));
    return (await Promise.all(read)).flatMap(({ file, text }) => (text === null ? [] : [{ file, text }]));
  }

  dispose(): void {
    this.#watching?.dispose();
    this.#watching = undefined;
  }

  async #sendChanges(): Promise<void> {
    if (this.#watching === undefined) await this.#watch();
    const uris = [...this.#changed.values()];
    this.#changed.clear();
    const ignored = await ignoredAmong(uris);
    for (const uri of uris) this.#ignored.delete(uri.toString());
    for (const uri of ignored) this.#ignored.set(uri.toString(), { uri });
    const files = await Promise.all(
      uris.map(async (uri) => ({ file: uri.toString(), text: ignored.has(uri) ? null : await manifestText(uri) })),
    );
    for (const { file, text } of files) {
      if (text === null) this.#sent.delete(file);
      else this.#sent.add(file);
      this.hasGitOps ||= /(?:toolkit\.fluxcd|argoproj)\.io\/v/.test(text ?? '');
    }
    const { count, hasNewDefinitions } = await this.#reader.call('index', { files });
    // A worker that has crashed starts without files.
    if (count !== this.#sent.size) {
      this.dispose();
      this.#diskChanges.fire(undefined);
    }
    if (hasNewDefinitions) this.#definitions.fire();
  }

  async #watch(): Promise<void> {
    const note = (uri: vscode.Uri): boolean => {
      if (!/\.ya?ml$/.test(uri.path) || uri.path.includes('/node_modules/')) return false;
      if (vscode.workspace.getWorkspaceFolder(uri) === undefined) return false;
      this.#changed.set(uri.toString(), uri);
      this.#changes.fire();
      return true;
    };
    const noteOnDisk = (uri: vscode.Uri): void => {
      if (note(uri)) this.#diskChanges.fire(uri);
    };
    const noteAll = (prefix = ''): void => {
      for (const file of [...this.#sent, ...this.#ignored.keys()])
        if (file.startsWith(prefix)) this.#changed.set(file, vscode.Uri.parse(file));
      if (this.#changed.size > 0) this.#changes.fire();
    };
    const beginAgain = (): void => {
      this.dispose();
      this.#changes.fire();
      this.#diskChanges.fire(undefined);
    };
    const newFolders: string[] = [];
    const searchNewFolders = throttle(searchMs, () => {
      const prefixes = newFolders.splice(0);
      const isNew = (uri: vscode.Uri): boolean => prefixes.some((prefix) => uri.toString().startsWith(prefix));
      void findYaml().then((uris) => uris.filter(isNew).forEach(noteOnDisk));
    });
    // VS Code reports a deleted folder without its files, and a new one without those that were written at once.
    const folders = vscode.workspace.createFileSystemWatcher('**', false, true, false);
    const watcher = vscode.workspace.createFileSystemWatcher(yamlPattern, false, false, true);
    this.#watching = vscode.Disposable.from(
      folders,
      searchNewFolders,
      watcher,
      folders.onDidCreate(async (uri) => {
        if (/\/(?:node_modules|\.git)(?:\/|$)/.test(uri.path) || !(await isFolder(uri))) return;
        newFolders.push(`${uri.toString()}/`);
        searchNewFolders();
      }),
      folders.onDidDelete((uri) => {
        noteAll(uri.toString());
        if (this.#changed.size > 0 || uri.path.includes('/.kubelab')) this.#diskChanges.fire(uri);
      }),
      watcher.onDidCreate(noteOnDisk),
      watcher.onDidChange(noteOnDisk),
      vscode.workspace.onDidChangeTextDocument(({ document }) => note(document.uri)),
      vscode.workspace.onDidCloseTextDocument(({ uri }) => noteOnDisk(uri)),
      vscode.workspace.onDidChangeWorkspaceFolders(beginAgain),
      vscode.workspace.onDidRenameFiles(beginAgain),
    );
    noteAll();
    const found = await findYaml();
    this.isIncomplete = found.length >= maxFiles;
    for (const uri of found) note(uri);
  }
}

export function findYaml(): Thenable<readonly vscode.Uri[]> {
  return host.findFiles(yamlPattern, '**/node_modules/**', maxFiles);
}

export function isFolder(uri: vscode.Uri): Thenable<boolean> {
  return vscode.workspace.fs.stat(uri).then(
    ({ type }) => type === vscode.FileType.Directory,
    () => false,
  );
}

/** A kustomization and a JSON patch need no apiVersion. */
export function mayHaveObjects(path: string, text: string): boolean {
  return /apiVersion|\bop"?:/.test(text) || /\/kustomization\.ya?ml$/.test(path);
}

/** Null for a file that neither has objects nor changes any. */
async function manifestText(uri: vscode.Uri): Promise<string | null> {
  const text = await presentText(uri);
  return text !== null && mayHaveObjects(uri.path, text) ? text : null;
}

/**
 * The text in the editor, otherwise on disk. Null for a file that is gone or too large. Invalid bytes stay, so that no
 * rename edits a file that the editor would damage by saving it.
 */
export async function presentText(uri: vscode.Uri): Promise<string | null> {
  try {
    const { size } = await vscode.workspace.fs.stat(uri);
    if (size > maxCheckedCharacters || vscode.workspace.getWorkspaceFolder(uri) === undefined) return null;
    const open = vscode.workspace.textDocuments.find(
      (document) => document.isDirty && document.uri.toString() === uri.toString(),
    );
    return open?.getText() ?? sourceText(await vscode.workspace.fs.readFile(uri));
  } catch {
    return null;
  }
}
