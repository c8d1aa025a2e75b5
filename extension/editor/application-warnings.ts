// Asks the manifest worker for the warnings about the applications in the open files, and asks again when a file, the
// cluster or a setting changes. It does nothing until a manifest is open, or a draft is drawn.
import { vscode } from '../vscode.ts';
import type { ImageDefinition } from '../../lab-cluster/index.ts';
import type { App } from '../app.ts';
import type { Subscription } from '../lab/emitter.ts';
import { textOf } from '../lab/errors.ts';
import { throttle } from '../lab/throttle.ts';
import { readUserImages } from '../lab/user-images.ts';
import { showWarning } from '../notifications.ts';
import { WorkspaceProjects } from '../project/workspace-projects.ts';
import { readSetting } from '../settings.ts';
import { manifestFiles } from './manifests.ts';
import { mayMark } from './shown-marks.ts';
import type { WorkspaceFiles } from './workspace-files.ts';

/** Changes on disk and in the cluster reach the warnings this often. */
const followMs = 500;

export class ApplicationWarnings implements vscode.Disposable {
  readonly #app: App;
  readonly #files: WorkspaceFiles;
  readonly #projects: WorkspaceProjects;
  /** The documents whose warnings may be outdated. The first is next. */
  #outdated: vscode.TextDocument[] = [];
  #isWorking = false;
  #lastWork = Promise.resolve();
  #isDisposed = false;
  /** What the worker may lack. */
  readonly #stale = { files: true, settings: true, cluster: true, projects: false };
  #images: readonly ImageDefinition[] | undefined;
  #cluster: { readonly revision?: number; readonly objects: string } = { objects: '[]' };
  #hints: readonly string[] = [];
  #lastError = '';
  /** They draw the draft, and check charts and overlays. */
  readonly #listeners = new Set<() => void>();
  readonly #follow = throttle(followMs, () => void this.#work());
  readonly #subscriptions: vscode.Disposable;

  constructor(app: App, files: WorkspaceFiles) {
    this.#app = app;
    this.#files = files;
    this.#projects = new WorkspaceProjects(app, files, () => this.#isWanted);
    const { manifests, lab } = app;
    const follow = (part: 'files' | 'settings' | 'cluster' | 'projects'): void => {
      this.#stale[part] = true;
      if (this.#isWanted) this.#follow();
    };
    const forgetRevision = (): void => {
      this.#cluster = { objects: this.#cluster.objects };
      follow('cluster');
    };
    const forgetImages = (): void => {
      this.#images = undefined;
      follow('settings');
    };
    let revision: number | undefined;
    this.#subscriptions = vscode.Disposable.from(
      this.#projects,
      this.#projects.onChange(() => follow('projects')),
      manifests.onDidRead(({ document }) => this.#refresh(document)),
      manifests.onDidClose(() => this.#refresh()),
      files.onChangeOnDisk((uri) => {
        if (uri === undefined || uri.path.includes('/.kubelab')) forgetImages();
        follow('files');
      }),
      app.kubernetes.onChange(() => this.sendAgain()),
      lab.onNewCluster(forgetRevision),
      lab.onState((state) => {
        const now = lab.isRunning ? state?.revision : undefined;
        if (now === revision) return;
        // A rewind or a restore goes back, and its revisions are then used again.
        if (now === undefined || revision === undefined || now < revision) forgetRevision();
        else follow('cluster');
        revision = now;
      }),
      app.namespaces.onChange(() => follow('settings')),
      vscode.workspace.onDidGrantWorkspaceTrust(forgetImages),
      vscode.workspace.onDidChangeConfiguration(
        (change) => change.affectsConfiguration('kubelab') && follow('settings'),
      ),
    );
  }

  /**
   * Keeps the worker's files, settings and objects current, also without an open manifest. `listener` is called after
   * each change.
   */
  keepCurrent(listener: () => void): Subscription {
    this.#listeners.add(listener);
    void this.#work();
    return { dispose: () => void this.#listeners.delete(listener) };
  }

  /**
   * Resolves with true once the warnings for the document's present text are known, or with false if they could not be
   * computed.
   */
  async whenChecked(document: vscode.TextDocument): Promise<boolean> {
    // Work that has already begun may lack the newest changes.
    await this.#lastWork;
    await this.#work();
    await this.#app.manifests.whenRead(document);
    return this.#warn(document);
  }

  /** Call this when the worker has started again. */
  sendAgain(): void {
    Object.assign(this.#stale, { files: true, settings: true, projects: this.#projects.facts.length > 0 });
    this.#outdated = [];
    this.#app.manifests.readAllAgain();
    if (this.#listeners.size > 0) this.#follow();
  }

  dispose(): void {
    this.#isDisposed = true;
    this.#outdated = [];
    this.#follow.dispose();
    this.#subscriptions.dispose();
  }

  get #isWanted(): boolean {
    return (this.#listeners.size > 0 && !this.#isDisposed) || this.#open().length > 0;
  }

  /** The user's open files that have manifests. An object of the cluster gets its problems from the cluster. */
  #open(): vscode.TextDocument[] {
    const { manifests } = this.#app;
    if (this.#isDisposed) return [];
    return vscode.workspace.textDocuments.filter(
      (each) => manifests.hasManifests(each) && vscode.languages.match(manifestFiles(), each) > 0,
    );
  }

  #refresh(edited?: vscode.TextDocument): void {
    const { manifests } = this.#app;
    const open = this.#open();
    if (edited !== undefined && !open.includes(edited)) manifests.setWarnings(edited, []);
    this.#outdated = [...open.filter((each) => each === edited), ...open.filter((each) => each !== edited)];
    if (this.#isWanted) void this.#work();
  }

  #work(): Promise<void> {
    if (!this.#isWorking) this.#lastWork = this.#catchUp();
    return this.#lastWork;
  }

  async #catchUp(): Promise<void> {
    this.#isWorking = true;
    try {
      if (await this.#sendChanges()) this.#refresh();
      for (let document = this.#outdated.shift(); document !== undefined; document = this.#outdated.shift())
        await this.#warn(document);
      for (const listener of this.#listeners) listener();
    } catch (error) {
      // The worker has crashed, or a rule has a bug. The next edit tries again.
      Object.assign(this.#stale, { files: true, settings: true, projects: this.#projects.facts.length > 0 });
      if (textOf(error) !== this.#lastError) this.#app.log(`The warnings could not be computed: ${textOf(error)}`);
      this.#lastError = textOf(error);
      return;
    } finally {
      this.#isWorking = false;
    }
    if (Object.values(this.#stale).includes(true) && this.#isWanted) this.#follow();
  }

  async #warn(document: vscode.TextDocument): Promise<boolean> {
    const { manifests, reader } = this.#app;
    const { version } = document;
    // Its next reading asks again.
    if (manifests.of(document) === undefined) return false;
    const warnings = await reader.call('warnings', { file: document.uri.toString() });
    if (warnings === null) this.sendAgain();
    else if (document.version === version)
      manifests.setWarnings(document, mayMark(this.#app, document.uri, 'warning') ? warnings : []);
    return warnings !== null && document.version === version;
  }

  /** Returns whether the worker has got anything new. */
  async #sendChanges(): Promise<boolean> {
    const { files, settings, cluster, projects } = this.#stale;
    Object.assign(this.#stale, { files: false, settings: false, cluster: false, projects: false });
    if (files) await this.#files.send();
    this.#projects.refresh();
    if (projects && !this.#isDisposed && (await this.#app.reader.call('configureProjects', this.#projects.facts)))
      this.#app.manifests.readAllAgain();
    const hasNewObjects = cluster && (await this.#readCluster());
    if (!settings && !projects && !hasNewObjects) return files;
    const { reader, namespace } = this.#app;
    const images = this.#images ?? (await readUserImages()).images;
    if (!this.#stale.settings) this.#images = images;
    // A request would start the worker again.
    if (this.#isDisposed) return false;
    const ignored = readSetting(vscode.workspace.getConfiguration(), 'kubelab.ignoredWarnings');
    const hints = await reader.call('configureWarnings', {
      namespace,
      ignored,
      images,
      objects: this.#cluster.objects,
    });
    const added = hints.filter((hint) => !this.#hints.includes(hint));
    this.#hints = hints;
    if (added.length > 0) void showWarning(`The setting kubelab.ignoredWarnings: ${added.slice(0, 3).join(' ')}`);
    return true;
  }

  /** Returns whether the objects have changed. It starts no cluster. */
  async #readCluster(): Promise<boolean> {
    const { lab } = this.#app;
    const before = this.#cluster;
    const since = before.revision === undefined ? {} : { since: before.revision };
    // The cluster may end meanwhile.
    const answer = lab.isRunning ? await lab.call('objectsAround', since).catch(() => undefined) : undefined;
    const objects = answer === undefined ? '[]' : (answer.objects ?? before.objects);
    this.#cluster = { objects, ...(answer !== undefined && this.#cluster === before && { revision: answer.revision }) };
    return objects !== before.objects;
  }
}
