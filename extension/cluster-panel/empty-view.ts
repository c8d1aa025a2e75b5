// Decides what the cluster view offers while it is empty: the user's saved cluster, and the manifest on screen, else
// the workspace's manifests, else the sample.
import { posix } from '../../lab-cluster/base/text/slash-paths.ts';
import type { EmptyState, FirstStep } from '../../webview/protocol.ts';
import { manifestFiles, type Manifests } from '../editor/manifests.ts';
import type { LabClient } from '../lab/lab-client.ts';
import { vscode } from '../vscode.ts';

interface Services {
  readonly lab: LabClient;
  readonly manifests: Manifests;
  readonly continuesOwnCluster: () => Promise<boolean>;
}

export class EmptyView implements vscode.Disposable {
  readonly #services: Services;
  readonly #post: (state: EmptyState) => void;
  #hasManifestFiles = false;
  #isClusterSaved = false;
  /** The number of switches to another cluster that are under way. */
  #switches = 0;
  /** It exists while the view is on screen. */
  #following: vscode.Disposable | undefined;

  constructor(services: Services, post: (state: EmptyState) => void) {
    this.#services = services;
    this.#post = post;
  }

  /** Posts the state now, and again whenever it changes. */
  start(): void {
    const update = (): void => this.#update();
    this.dispose();
    this.#following = vscode.Disposable.from(
      vscode.window.onDidChangeVisibleTextEditors(update),
      vscode.window.onDidChangeActiveTextEditor(update),
      this.#services.manifests.onDidRead(update),
      this.#services.lab.onState((state) => state === null && void this.#lookForSavedCluster()),
    );
    update();
    void this.#lookForSavedCluster();
  }

  noteManifestFiles(hasAny: boolean): void {
    this.#hasManifestFiles = hasAny;
    this.#update();
  }

  /** Until the caller calls the result, the view says that a cluster is starting, and doesn't offer to start one. */
  expectCluster(): () => void {
    const count = (change: number): void => {
      this.#switches += change;
      this.#update();
    };
    count(1);
    return () => {
      count(-1);
      void this.#lookForSavedCluster();
    };
  }

  async apply(): Promise<void> {
    const document = this.#document;
    if (document !== undefined) await vscode.commands.executeCommand('kubelab.applyFile', document.uri);
    else await vscode.commands.executeCommand('kubelab.applySource', 'workspace');
  }

  dispose(): void {
    this.#following?.dispose();
    this.#following = undefined;
  }

  get #document(): vscode.TextDocument | undefined {
    const { activeTextEditor, visibleTextEditors } = vscode.window;
    const { manifests } = this.#services;
    return [...(activeTextEditor ? [activeTextEditor] : []), ...visibleTextEditors]
      .map(({ document }) => document)
      .find(
        (each) =>
          manifests.hasManifests(each) && manifests.canApply(each) && vscode.languages.match(manifestFiles(), each) > 0,
      );
  }

  get #step(): FirstStep {
    const document = this.#document;
    if (document !== undefined) return { kind: 'applyFile', name: posix.basename(document.uri.path) };
    return { kind: this.#hasManifestFiles ? 'applyFolder' : 'openSample' };
  }

  async #lookForSavedCluster(): Promise<void> {
    const { lab, continuesOwnCluster } = this.#services;
    if (this.#following === undefined || lab.state !== null) return;
    this.#isClusterSaved = await continuesOwnCluster().catch(() => false);
    this.#update();
  }

  #update(): void {
    if (this.#following === undefined) return;
    this.#post({ firstStep: this.#step, isClusterExpected: this.#switches > 0, isClusterSaved: this.#isClusterSaved });
  }
}
