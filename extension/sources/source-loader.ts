// Loads the support for charts and overlays when the user first has one. Until then it only asks the worker about each
// file that opens.
import { vscode } from '../vscode.ts';
import { hasPath } from '../host/places.ts';
import { loadSourceEditor } from './load-source-editor.ts';
import type { App } from '../app.ts';
import type { SourceEditor } from './source-editor.ts';
import type { SourceSupport } from './source-support.ts';
import { mayBePart, pathOf, projectOf, renderedScheme, unsavedTexts } from './uris.ts';
import { host } from '#host';
import { needsNoReader } from '../editor/foreign-file.ts';

/** The key of the user's choices in the workspace's state. */
const CHOICES = 'sourceChoices';
/** A line of the terminal that may have installed a chart or applied an overlay. */
const APPLIES_SOURCE = /\bhelm\s|kustomize\b|\bapply\b.*\s-k\b/;
const SOURCE_FILES = ['Chart.yaml', 'kustomization.yaml', 'kustomization.yml', 'Kustomization'];

export class SourceLoader implements SourceSupport, vscode.Disposable {
  readonly #app: () => App;
  readonly #changed = new vscode.EventEmitter<vscode.Uri>();
  /** The documents about which the worker has not answered yet. */
  readonly #pending = new Set<vscode.TextDocument>();
  #editor: SourceEditor | undefined;
  #subscriptions: vscode.Disposable | undefined;

  constructor(app: () => App) {
    this.#app = app;
  }

  /** Call this when all services exist. */
  start(): void {
    const { lab, terminals } = this.#app();
    this.#subscriptions = vscode.Disposable.from(
      vscode.workspace.onDidOpenTextDocument((document) => void this.#note(document)),
      vscode.workspace.registerTextDocumentContentProvider(renderedScheme, {
        onDidChange: this.#changed.event,
        provideTextDocumentContent: (uri) => this.load().renderedText(uri),
      }),
      // A cluster that continues may have releases of this workspace.
      lab.onNewCluster(() => this.#saved() !== undefined && this.load()),
      terminals.onLine(
        ({ line, folder }) =>
          APPLIES_SOURCE.test(line) && folder !== undefined && hasPath(folder) && void this.#noteLine(line, folder),
      ),
    );
    for (const document of vscode.workspace.textDocuments) void this.#note(document);
  }

  get loaded(): SourceEditor | undefined {
    return this.#editor;
  }

  load(): SourceEditor {
    const app = this.#app();
    return (this.#editor ??= new (loadSourceEditor())(app, {
      saved: this.#saved(),
      save: (choices) => void app.extension.workspaceState.update(CHOICES, choices),
      renderAgain: (uri) => this.#changed.fire(uri),
    }));
  }

  claims(document: vscode.TextDocument): boolean {
    return this.#pending.has(document) || this.#editor?.has(document) === true;
  }

  async editorFor(uri: vscode.Uri | undefined): Promise<SourceEditor | undefined> {
    if (uri?.scheme === renderedScheme) return this.load();
    if (uri === undefined || !hasPath(uri)) return undefined;
    const path = pathOf(uri);
    // The user may have chosen a values file from anywhere.
    const isChosen = JSON.stringify(this.#saved() ?? null).includes(JSON.stringify(path));
    const member = isChosen
      ? await this.load().membershipOf(path)
      : await this.#app().reader.call('sourceOf', { path, unsaved: unsavedTexts(), ...projectOf(path) });
    return member && this.#subscriptions !== undefined ? this.load() : undefined;
  }

  dispose(): void {
    this.#subscriptions?.dispose();
    this.#subscriptions = undefined;
    this.#editor?.dispose();
    this.#changed.dispose();
  }

  #saved(): unknown {
    return this.#app().extension.workspaceState.get(CHOICES);
  }

  async #note(document: vscode.TextDocument): Promise<void> {
    if (!mayBePart(document.uri)) return;
    this.#pending.add(document);
    // After a crash of the worker, the file counts as a plain one.
    await this.#mayHaveSource(document)
      .then((mayHave) => (mayHave ? this.editorFor(document.uri) : undefined))
      .then((editor) => editor?.findMembers())
      .catch(() => undefined);
    this.#pending.delete(document);
  }

  /** The question itself would start the worker, which a project without charts and overlays may never need. */
  async #mayHaveSource(document: vscode.TextDocument): Promise<boolean> {
    const { reader } = this.#app();
    const { uri } = document;
    if (
      reader.isStarted ||
      this.#saved() !== undefined ||
      (/\.ya?ml$/.test(uri.path) && !needsNoReader(reader, document))
    )
      return true;
    for (let path = host.pathOf(uri); path !== host.path.dirname(path); path = host.path.dirname(path)) {
      const beside = SOURCE_FILES.map((name) => host.files.exists(host.path.join(host.path.dirname(path), name)));
      if ((await Promise.all(beside)).includes(true)) return true;
    }
    return (await host.findFiles(`**/{${SOURCE_FILES.join()}}`, '**/node_modules/**', 1)).length > 0;
  }

  async #noteLine(line: string, folder: vscode.Uri): Promise<void> {
    const search = this.#app().reader.call('sourcesIn', { folders: [pathOf(folder)] });
    const found = await search.catch(() => []);
    if (found.length > 0 && this.#subscriptions !== undefined) this.load().noteLine(line, pathOf(folder), found);
  }
}
