// The view of etcd's keys, and the read-only documents of their values. Both follow the cluster. They exist from their
// first use on.
import { vscode } from '../vscode.ts';
import type { LabMethods } from '../../lab-cluster/host/protocol.ts';
import type { App } from '../app.ts';
import { etcdView } from '../window/registry.ts';
import { untilWindowCloses } from '../explorer/tree-changes.ts';

type KeyRow = LabMethods['etcdKeys']['result']['rows'][number];
/** A row, or the last line of a long folder. */
type Element = KeyRow | { readonly path: string; readonly more: number };

const scheme = 'kubelab-etcd';
const ROWS_AT_ONCE = 500;
const REFRESH_MS = 1_000;

let browser: KeyBrowser | undefined;

export function keyBrowser(app: App): KeyBrowser {
  if (browser === undefined) app.extension.subscriptions.push((browser = new KeyBrowser(app)));
  return browser;
}

class KeyBrowser implements vscode.TreeDataProvider<Element>, vscode.TextDocumentContentProvider, vscode.Disposable {
  readonly #app: App;
  readonly #treeChanged = new vscode.EventEmitter<undefined>();
  readonly #documentChanged = new vscode.EventEmitter<vscode.Uri>();
  readonly #view: vscode.TreeView<Element>;
  readonly #registrations: readonly vscode.Disposable[];
  /** The folders in which the user has asked for more rows. */
  readonly #limits = new Map<string, number>();
  #revision: number | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;

  readonly onDidChangeTreeData = untilWindowCloses(() => this.#app.lab, this.#treeChanged.event);
  readonly onDidChange = this.#documentChanged.event;

  constructor(app: App) {
    this.#app = app;
    this.#view = vscode.window.createTreeView(etcdView.id, { treeDataProvider: this, showCollapseAll: true });
    this.#registrations = [
      vscode.workspace.registerTextDocumentContentProvider(scheme, this),
      app.lab.onState((state) => {
        if (state?.revision !== this.#revision) this.#timer ??= setTimeout(() => this.#refresh(), REFRESH_MS);
      }),
      this.#view.onDidChangeVisibility(() => this.#refresh()),
    ];
  }

  /** With a folder, it shows more of its rows. */
  async show(folder?: string): Promise<void> {
    if (folder !== undefined) this.#limits.set(folder, (this.#limits.get(folder) ?? ROWS_AT_ONCE) * 4);
    await vscode.commands.executeCommand('setContext', etcdView.when, true);
    await vscode.commands.executeCommand(`${etcdView.id}.focus`);
    this.#refresh();
  }

  async open(key: string): Promise<void> {
    // The path only names the tab. JSON keeps every character of the key.
    const name = key
      .slice(-200)
      .replace(/[^\w./:@-]/g, '_')
      .replace(/\/+/g, '/');
    const uri = vscode.Uri.from({ scheme, path: `/etcd/${name.replace(/^\//, '')}.yaml`, query: JSON.stringify(key) });
    await vscode.window.showTextDocument(uri, { preview: true, viewColumn: await this.#app.columns.forFiles() });
  }

  /** Lets the user walk down the folders to a key. */
  async pick(prefix = ''): Promise<string | undefined> {
    const { rows } = await this.#app.lab.call('etcdKeys', { prefix, limit: 20 * ROWS_AT_ONCE });
    const items = rows.map((row) => ({ label: row.name, description: descriptionOf(row), row }));
    const { row } =
      (await vscode.window.showQuickPick(items, {
        title: `Keys in etcd: ${prefix}`,
        placeHolder: 'Which key or folder?',
      })) ?? {};
    return row?.count === undefined ? row?.path : this.pick(row.path);
  }

  async getChildren(parent?: Element): Promise<Element[]> {
    const prefix = parent?.path ?? '';
    const limit = this.#limits.get(prefix) ?? ROWS_AT_ONCE;
    const { rows, more } = await this.#app.lab.call('etcdKeys', { prefix, limit }).catch(() => ({ rows: [], more: 0 }));
    return more > 0 ? [...rows, { path: prefix, more }] : [...rows];
  }

  getTreeItem(element: Element): vscode.TreeItem {
    const { path } = element;
    const command = (id: string): vscode.Command => ({ command: id, title: 'Open', arguments: [path] });
    if ('more' in element)
      return { id: `more ${path}`, label: `${element.more} more…`, command: command('kubelab.browseEtcd') };
    const item = { label: element.name, description: descriptionOf(element) };
    if (element.count === undefined)
      return {
        ...item,
        id: `key ${path}`,
        iconPath: new vscode.ThemeIcon('key'),
        command: command('kubelab.openEtcdKey'),
      };
    const { Collapsed, Expanded } = vscode.TreeItemCollapsibleState;
    return { ...item, id: `folder ${path}`, collapsibleState: path === '/registry/' ? Expanded : Collapsed };
  }

  async provideTextDocumentContent({ query }: vscode.Uri): Promise<string> {
    if (!this.#app.lab.isRunning) return '# No cluster is running.\n';
    return (await this.#app.lab.call('etcdValue', { key: JSON.parse(query) as string })).yaml;
  }

  dispose(): void {
    clearTimeout(this.#timer);
    vscode.Disposable.from(...this.#registrations, this.#view, this.#treeChanged, this.#documentChanged).dispose();
    browser = undefined;
  }

  #refresh(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.#revision = this.#app.lab.state?.revision;
    this.#view.description = this.#revision === undefined ? 'no cluster' : `revision ${this.#revision}`;
    if (this.#view.visible) this.#treeChanged.fire(undefined);
    for (const { uri } of vscode.workspace.textDocuments) if (uri.scheme === scheme) this.#documentChanged.fire(uri);
  }
}

function descriptionOf({ count, revision }: KeyRow): string {
  return count === undefined ? `revision ${revision}` : `${count} ${count === 1 ? 'key' : 'keys'}`;
}
