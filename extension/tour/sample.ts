// The sample of Get Started: its file, the edits that the steps make in it, and its objects in the cluster.
import { host } from '#host';
import type { App } from '../app.ts';
import { applyText } from '../commands/apply/apply-run.ts';
import { firstSample, sampleText } from '../commands/help/open-sample.ts';
import { globalStorage } from '../host/places.ts';
import { keyText } from '../kube/owners.ts';
import type { Pod } from '../kube/shapes.ts';
import { valueAt } from '../../lab-cluster/clients/kubectl/values.ts';
import { vscode } from '../vscode.ts';
import type { TourFacts } from './guidance.ts';
import { type ObjectRef, refText } from '../../lab-cluster/clients/kubectl/resources.ts';

const REPLICAS = /(?<=^ {2}replicas: )\d+/m;

export class Sample {
  readonly uri: vscode.Uri;
  readonly #app: App;

  constructor(app: App, uri: vscode.Uri) {
    this.#app = app;
    this.uri = uri;
  }

  /**
   * An unchanged sample in the workspace, or else a copy in the extension's storage. Undo brings back what the copy had
   * before.
   */
  static async create(app: App): Promise<Sample> {
    const text = await sampleText(app, firstSample);
    const read = (uri: vscode.Uri): Promise<string | undefined> =>
      host.files.readSource(host.pathOf(uri)).catch(() => undefined);
    const [namesake] = (vscode.workspace.workspaceFolders ?? []).map(({ uri }) =>
      vscode.Uri.joinPath(uri, firstSample),
    );
    if (namesake !== undefined && (await read(namesake)) === text) return new Sample(app, namesake);
    const copy = new Sample(app, host.uriOf(host.path.join(globalStorage(app.extension), 'samples', firstSample)));
    const earlier = await read(copy.uri);
    if (earlier === undefined) await host.files.writeText(host.pathOf(copy.uri), text);
    // VS Code would open a tab of its own for an unsaved file.
    else if (earlier !== text) await copy.replace(/.*/s, text).then(() => copy.save());
    return copy;
  }

  get facts(): Pick<TourFacts, 'pods' | 'written'> {
    const deployment = this.#isOwn ? this.#deployment : undefined;
    const count = (...path: readonly string[]): number => Number(valueAt(deployment, path) ?? 0);
    const written = REPLICAS.exec(this.#document?.getText() ?? '')?.[0];
    return {
      pods: deployment && { wanted: count('spec', 'replicas'), ready: count('status', 'readyReplicas') },
      written: written === undefined ? undefined : Number(written),
    };
  }

  /** The first underlined one. */
  get error(): vscode.Range | undefined {
    return vscode.languages
      .getDiagnostics(this.uri)
      .find(({ source, severity }) => source === 'kubelab' && severity === vscode.DiagnosticSeverity.Error)?.range;
  }

  /** Without those that are being deleted. */
  get pods(): readonly Pod[] {
    const { store } = this.#app;
    const sets = store.ownedBy('replicasets', this.#deployment?.metadata.uid ?? '');
    const pods = sets.flatMap(({ metadata }) => store.ownedBy('pods', metadata.uid)) as readonly Pod[];
    return pods.filter(({ metadata }) => metadata.deletionTimestamp === undefined);
  }

  get isInCurrentNamespace(): boolean {
    return this.#app.namespaces.of(this.uri) === this.#app.namespace;
  }

  ref(plural: string, name = 'web'): ObjectRef {
    return { plural, namespace: this.#app.namespaces.of(this.uri), name };
  }

  async show({ preserveFocus = true } = {}): Promise<vscode.TextEditor> {
    const visible = vscode.window.visibleTextEditors.find(({ document }) => document === this.#document);
    const viewColumn = visible?.viewColumn ?? (await this.#app.columns.forFiles());
    return vscode.window.showTextDocument(this.uri, { viewColumn, preserveFocus, preview: false });
  }

  /** The guide runs in the user's own cluster, which may have another application of this name. */
  async apply(): Promise<void> {
    const app = this.#app;
    if (!(await app.ensureCluster())) return;
    const names = ['deployments', 'services'].map((plural) => refText(this.ref(plural)));
    const found = this.#isOwn ? [] : await Promise.all(names.map((object) => app.lab.call('why', { object })));
    const detail = 'Your cluster already has a Deployment or Service named web. The sample would change it.';
    if (
      found.some(Boolean) &&
      !(await app.confirm({ message: 'Replace web with the sample?', detail, action: 'Replace' }))
    )
      return;
    const document = await vscode.workspace.openTextDocument(this.uri);
    await applyText(app, { text: document.getText(), source: firstSample, document });
    await this.save();
  }

  /** Puts the cursor on that line, as the user would. */
  async explainReplicas(): Promise<void> {
    const editor = await this.show();
    const { document } = editor;
    const position = document.positionAt(REPLICAS.exec(document.getText())?.index ?? 0);
    editor.selection = new vscode.Selection(position, position);
    editor.revealRange(editor.selection);
    this.#app.selection.explainAt(document, position);
  }

  changeReplicas(): Promise<void> {
    return this.replace(REPLICAS, this.facts.pods?.wanted === 5 ? '3' : '5');
  }

  async replace(pattern: RegExp, text: string): Promise<void> {
    const document = await vscode.workspace.openTextDocument(this.uri);
    const match = pattern.exec(document.getText());
    if (match === null) return;
    const edit = new vscode.WorkspaceEdit();
    edit.replace(
      this.uri,
      new vscode.Range(document.positionAt(match.index), document.positionAt(match.index + match[0].length)),
      text,
    );
    await vscode.workspace.applyEdit(edit);
  }

  async save(): Promise<void> {
    if (this.#document?.isDirty === true) await this.#document.save();
  }

  get #document(): vscode.TextDocument | undefined {
    return vscode.workspace.textDocuments.find(({ uri }) => String(uri) === String(this.uri));
  }

  get #deployment(): ReturnType<App['store']['get']> {
    return this.#app.store.get('deployments', keyText(this.ref('deployments')));
  }

  get #isOwn(): boolean {
    return (
      this.#app.appliedFiles.sourceOf(refText(this.ref('deployments')))?.uri.path.endsWith(`/${firstSample}`) === true
    );
  }
}
