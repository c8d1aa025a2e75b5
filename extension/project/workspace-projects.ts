// Keeps the facts about the workspace's repositories current: their images, variables and config. It reads only saved
// files, and only if there is a Dockerfile, a config, or an object of Flux or Argo CD.
import { vscode } from '../vscode.ts';
import { host } from '#host';
import type { App } from '../app.ts';
import type { WorkspaceFiles } from '../editor/workspace-files.ts';
import { hasPath } from '../host/places.ts';
import { Emitter } from '../lab/emitter.ts';
import { textOf } from '../lab/errors.ts';
import { rerun } from '../sources/rerun.ts';
import { pathOf, requestFor } from '../sources/uris.ts';
import type { ProjectFacts } from './project-settings.ts';

const SIGNS = '{**/*ockerfile*,**/*ontainerfile*,.kubelab/config.yaml}';
const SIGN = /(?:docker|container)file[^/]*$|\/\.kubelab\/config\.yaml$/i;
/** A reading waits until no file has changed for this long, because Auto Save writes while the user types. */
const quietMs = 1500;

export class WorkspaceProjects implements vscode.Disposable {
  facts: readonly ProjectFacts[] = [];
  readonly #app: App;
  readonly #files: WorkspaceFiles;
  readonly #changes = new Emitter<void>();
  #paths: ReadonlySet<string> = new Set();
  /** Undefined before the search. */
  #hasSigns: boolean | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #watching: vscode.Disposable | undefined;
  #isStale = true;
  #isDisposed = false;
  readonly #read = rerun(
    () => this.#readAll(),
    (error) => this.#isDisposed || this.#app.log(`The project could not be read: ${textOf(error)}`),
  );
  readonly #isWanted: () => boolean;

  readonly onChange = this.#changes.event;

  /** While `isWanted` is false, changes wait for the next `refresh`. */
  constructor(app: App, files: WorkspaceFiles, isWanted: () => boolean) {
    [this.#app, this.#files, this.#isWanted] = [app, files, isWanted];
  }

  /** Starts a reading if the facts are outdated. */
  refresh(): void {
    if (!this.#isStale || this.#isDisposed) return;
    this.#isStale = false;
    this.#watching ??= this.#watch();
    void this.#read();
  }

  dispose(): void {
    this.#isDisposed = true;
    clearTimeout(this.#timer);
    this.#watching?.dispose();
  }

  #watch(): vscode.Disposable {
    const outdate = (): void => {
      clearTimeout(this.#timer);
      this.#timer = setTimeout(() => {
        this.#isStale = true;
        if (this.#isWanted()) this.refresh();
      }, quietMs);
    };
    const note = (uri: vscode.Uri): void => {
      if (/\/(?:node_modules|\.git)\//.test(uri.path)) return;
      if (SIGN.test(uri.path)) this.#hasSigns = true;
      if (SIGN.test(uri.path) || this.#paths.has(pathOf(uri))) outdate();
    };
    const watcher = vscode.workspace.createFileSystemWatcher('**');
    return vscode.Disposable.from(
      watcher,
      watcher.onDidCreate(note),
      watcher.onDidChange(note),
      // VS Code reports a deleted folder without its files.
      watcher.onDidDelete((uri) => {
        const prefix = pathOf(uri);
        if ([...this.#paths].some((path) => path.startsWith(prefix))) outdate();
      }),
      this.#files.onChangeOnDisk((uri) => {
        if (uri === undefined || SIGN.test(uri.path)) this.#hasSigns = undefined;
        outdate();
      }),
    );
  }

  async #readAll(): Promise<void> {
    this.#hasSigns ??= (await host.findFiles(SIGNS, '**/node_modules/**', 1)).length > 0;
    if (!this.#hasSigns && !this.#files.hasGitOps && this.facts.length === 0) return;
    const answers = [];
    for (const { uri } of vscode.workspace.workspaceFolders ?? [])
      if (hasPath(uri) && !this.#isDisposed)
        answers.push(
          await this.#app.projects.call('projectFacts', {
            request: requestFor(pathOf(uri), this.#app.namespace),
            unsaved: {},
          }),
        );
    this.facts = answers.map(({ facts }) => facts);
    this.#paths = new Set(answers.flatMap(({ paths }) => paths));
    this.#changes.fire();
  }
}
