// A file system in which each object of the cluster is a YAML file. Saving a file updates its object, and a file
// without unsaved changes follows the cluster.
import { decodeText } from '../../lab-cluster/base/text/file-text.ts';
import { vscode } from '../vscode.ts';
import type { KubeObject } from '../../lab-cluster/index.ts';
import type { KubeApi } from '../../lab-cluster/clients/kubectl/kube-api.ts';
import { objectName, refusal } from '../../lab-cluster/clients/kubectl/kubectl-words.ts';
import { type ObjectRef, refText } from '../../lab-cluster/clients/kubectl/resources.ts';
import { resourceByPlural } from '../kube/resources.ts';
import { isMap, type JsonMap } from '../../lab-cluster/clients/kubectl/values.ts';
import { editablePart, livePath, liveScheme, refOfLivePath } from '../../lab-cluster/manifests/validation/live-edit.ts';
import type { Change, LiveStore } from '../kube/live-store.ts';
import { refOf } from '../kube/owners.ts';
import { textOf } from '../lab/errors.ts';
import { throttle } from '../lab/throttle.ts';
import { showWarning } from '../notifications.ts';
import type { DiffDocuments } from '../window/diff-documents.ts';
import type { Columns } from '../layout/editor-columns.ts';
import { LiveObject, type Resolution } from './live-object.ts';
import type { ManifestClient } from './manifest-client.ts';
import type { Refusals } from './refusals.ts';
import type { SeenVersions } from './seen-versions.ts';
import { kubectlLine } from '../kube/kubectl-line.ts';

const refreshMs = 300;
const heading = '# This object is in the cluster, not in a file. Saving updates it.\n';
const choices = { 'Keep Both Changes': 'keep both', Overwrite: 'overwrite' } as const;

interface Sources {
  readonly api: KubeApi;
  readonly store: LiveStore;
  readonly reader: ManifestClient;
  readonly refusals: Refusals;
  readonly diffs: DiffDocuments;
  readonly columns: Columns;
  readonly seenVersions: SeenVersions;
  /** VS Code restores a tab before the cluster is back. */
  readonly untilBack: () => Promise<void>;
  log(...lines: readonly string[]): void;
}

interface LiveFile {
  readonly uri: vscode.Uri;
  readonly object: LiveObject;
  readonly watch: { dispose(): void };
  /** VS Code reads a file again only if this time has grown. */
  modifiedMs: number;
  isTouched: boolean;
  /** The cluster's version in the newest conflict. */
  compared?: KubeObject | undefined;
  resolution?: Resolution | undefined;
}

export function liveUri(ref: ObjectRef): vscode.Uri {
  return vscode.Uri.from({ scheme: liveScheme, path: livePath(ref) });
}

export class LiveFiles implements vscode.FileSystemProvider, vscode.Disposable {
  readonly #sources: Sources;
  readonly #files = new Map<string, LiveFile>();
  /** Why VS Code is about to save a document, by its path. */
  readonly #saveReasons = new Map<string, vscode.TextDocumentSaveReason>();
  readonly #changed = new vscode.EventEmitter<vscode.FileChangeEvent[]>();
  readonly #refresh = throttle(refreshMs, () => this.#reloadOutdated());
  readonly #subscriptions: readonly { dispose(): void }[];

  constructor(sources: Sources) {
    this.#sources = sources;
    this.#subscriptions = [
      vscode.workspace.registerFileSystemProvider(liveScheme, this, { isCaseSensitive: true }),
      sources.store.onChange((changes) => this.#note(changes)),
      vscode.workspace.onWillSaveTextDocument(({ document: { uri }, reason }) => {
        if (uri.scheme === liveScheme) this.#saveReasons.set(uri.path, reason);
      }),
      vscode.workspace.onDidChangeTextDocument(({ document }) => this.#keepVersions(document)),
      vscode.workspace.onDidSaveTextDocument(({ uri }) => this.#touch(this.#known(uri))),
      vscode.workspace.onDidCloseTextDocument((document) => this.#close(document)),
    ];
  }

  readonly onDidChangeFile = this.#changed.event;

  async open(ref: ObjectRef): Promise<void> {
    const document = await vscode.workspace.openTextDocument(liveUri(ref));
    await vscode.window.showTextDocument(document, {
      preview: false,
      viewColumn: await this.#sources.columns.forFiles(),
    });
  }

  /** Saves a document again after a conflict. Returns false if that fails, too. */
  async resolveConflict(document: vscode.TextDocument, choice: Resolution['choice']): Promise<boolean> {
    const file = this.#known(document.uri);
    if (file?.compared === undefined) return false;
    file.resolution = { choice, compared: file.compared };
    return document.save();
  }

  /**
   * The size is constant, because VS Code would report a conflict of its own for a file whose time and size have
   * changed.
   */
  async stat(uri: vscode.Uri): Promise<vscode.FileStat> {
    if (!uri.path.endsWith('.yaml')) return { type: vscode.FileType.Directory, ctime: 0, mtime: 0, size: 0 };
    await this.#sources.untilBack();
    return { type: vscode.FileType.File, ctime: 0, mtime: this.#fileOf(uri).modifiedMs, size: 0 };
  }

  async readFile(uri: vscode.Uri): Promise<Uint8Array> {
    await this.#sources.untilBack();
    const { object } = this.#fileOf(uri);
    try {
      return new TextEncoder().encode(await this.#render(await object.read()));
    } catch (error) {
      throw vscode.FileSystemError.Unavailable(textOf(error));
    }
  }

  /** VS Code shows the message of an error, and keeps the text as unsaved. */
  async writeFile(uri: vscode.Uri, content: Uint8Array): Promise<void> {
    await this.#sources.untilBack();
    const file = this.#fileOf(uri);
    const { object, resolution } = file;
    const { ref, resource } = object;
    file.resolution = undefined;
    // A half-typed image name would start a rollout.
    if (this.#takeSaveReason(file) !== vscode.TextDocumentSaveReason.Manual)
      throw new Error('Auto Save does not update the cluster. Use File > Save when your change is complete.');
    const result = await object.save(await this.#parse(uri, content), resolution);
    const document = vscode.workspace.textDocuments.find((candidate) => this.#known(candidate.uri) === file);
    const name = objectName(resource, ref.name);
    this.#sources.log('', `$ ${kubectlLine('edit', ref)}`);
    if (result.type === 'saved') {
      const line = result.isChanged ? `${name} edited` : 'Edit cancelled, no changes made.';
      this.#sources.log(line);
      vscode.window.setStatusBarMessage(`$(check) ${line}`, 5000);
      return;
    }
    const line =
      result.type === 'refused'
        ? refusal(result.status)
        : `Conflict: ${name} has changed in the cluster since you opened it.`;
    this.#sources.log(line);
    if (document !== undefined && result.type === 'refused')
      await this.#sources.refusals.showForObject(document, result.status);
    if (document !== undefined && result.type === 'conflict')
      void this.#showConflict(file, document, result.live, result.canKeepBoth);
    throw new Error(line);
  }

  watch(): vscode.Disposable {
    return vscode.Disposable.from();
  }

  readDirectory(): [string, vscode.FileType][] {
    return [];
  }

  createDirectory(uri: vscode.Uri): void {
    throw vscode.FileSystemError.NoPermissions(uri);
  }

  delete(): void {
    throw vscode.FileSystemError.NoPermissions('Run “Kubelab: Delete”.');
  }

  rename(): void {
    throw vscode.FileSystemError.NoPermissions('An object cannot be renamed.');
  }

  dispose(): void {
    const watches = [...this.#files.values()].map(({ watch }) => watch);
    vscode.Disposable.from(this.#refresh, ...this.#subscriptions, ...watches, this.#changed).dispose();
  }

  #known(uri: vscode.Uri): LiveFile | undefined {
    return uri.scheme === liveScheme ? this.#files.get(uri.path) : undefined;
  }

  #fileOf(uri: vscode.Uri): LiveFile {
    const known = this.#known(uri);
    if (known !== undefined) return known;
    const ref = refOfLivePath(uri.path);
    const resource = ref && resourceByPlural(ref.plural);
    if (ref === undefined || resource === undefined) throw vscode.FileSystemError.FileNotFound(uri);
    const { api, store, seenVersions } = this.#sources;
    const object = new LiveObject(api, resource, ref, seenVersions.of(uri.path));
    const file = { uri, object, watch: store.hold(ref.plural), modifiedMs: Date.now(), isTouched: false };
    this.#files.set(uri.path, file);
    return file;
  }

  /**
   * VS Code gives no reason for Save without Formatting, or for a save that began before the extension had started. The
   * second one is Auto Save: after a reload, VS Code may restore an unsaved text before it knows that Auto Save is off
   * for its language.
   */
  #takeSaveReason({ uri, object }: LiveFile): vscode.TextDocumentSaveReason {
    const { Manual, AfterDelay } = vscode.TextDocumentSaveReason;
    const reason = this.#saveReasons.get(uri.path);
    this.#saveReasons.delete(uri.path);
    return reason ?? (object.isRead ? Manual : AfterDelay);
  }

  #keepVersions({ uri, isDirty }: vscode.TextDocument): void {
    const { seenVersions } = this.#sources;
    const file = this.#known(uri);
    if (isDirty && file !== undefined) seenVersions.keep(uri.path, file.object.recent);
    if (!isDirty && uri.scheme === liveScheme) seenVersions.forget(uri.path);
  }

  /**
   * VS Code also reports a change of the language as a close. A text that is still unsaved closes with the window, and
   * will be back.
   */
  #close({ uri, isClosed, isDirty }: vscode.TextDocument): void {
    if (uri.scheme !== liveScheme || !isClosed) return;
    this.#files.get(uri.path)?.watch.dispose();
    this.#files.delete(uri.path);
    if (!isDirty) this.#sources.seenVersions.forget(uri.path);
  }

  async #render(object: KubeObject): Promise<string> {
    return heading + (await this.#sources.reader.call('render', { object: editablePart(object) }));
  }

  async #parse(uri: vscode.Uri, content: Uint8Array): Promise<JsonMap> {
    const source = uri.path.slice(uri.path.lastIndexOf('/') + 1);
    const { objects, errors } = await this.#sources.reader.call('objects', {
      text: decodeText(content, source),
      source,
    });
    const [object] = objects;
    if (errors.length > 0) throw new Error(errors[0]);
    if (objects.length !== 1 || !isMap(object))
      throw new Error(`The text must contain exactly one object, but it has ${objects.length}.`);
    return object;
  }

  async #showConflict(
    file: LiveFile,
    document: vscode.TextDocument,
    live: KubeObject,
    canKeepBoth: boolean,
  ): Promise<void> {
    const { ref, resource } = file.object;
    file.compared = live;
    const title = `Conflict in ${ref.name}: cluster ↔ your text`;
    await this.#sources.diffs.openBeside({ title, name: refText(ref), before: await this.#render(live) }, document.uri);
    const keepBoth = canKeepBoth ? ' If you keep both changes, yours win where both changed the same field.' : '';
    const button = await showWarning(
      `${resource.kind} ${ref.name} has changed in the cluster. The comparison shows how your unsaved text differs from it.${keepBoth}`,
      ...(canKeepBoth ? (['Keep Both Changes', 'Overwrite'] as const) : (['Overwrite'] as const)),
    );
    if (button !== undefined && file.compared === live) await this.resolveConflict(document, choices[button]);
  }

  #note(changes: readonly Change[]): void {
    if (this.#files.size === 0) return;
    for (const { plural, object } of changes) this.#touch(this.#files.get(livePath(refOf(plural, object))));
  }

  #touch(file: LiveFile | undefined): void {
    if (file === undefined) return;
    file.isTouched = true;
    this.#refresh();
  }

  /** VS Code reloads only documents without unsaved changes. A document whose object is gone keeps its text. */
  #reloadOutdated(): void {
    for (const file of this.#files.values()) {
      if (!file.isTouched) continue;
      file.isTouched = false;
      const reload = (isOutdated: boolean): void => {
        if (!isOutdated) return;
        file.modifiedMs += 1;
        this.#changed.fire([{ type: vscode.FileChangeType.Changed, uri: file.uri }]);
      };
      file.object.isOutdated().then(reload, () => undefined);
    }
  }
}
