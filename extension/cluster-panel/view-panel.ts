// The panel of the cluster view, and the life of its page. VS Code unloads the page whenever another tab covers it.
import { type ExtensionApi, type RpcEnd, serveExtension } from '../../webview/extension-api.ts';
import type { FromView, Navigation, ToView } from '../../webview/protocol.ts';
import { Emitter } from '../lab/emitter.ts';
import type { Columns } from '../layout/editor-columns.ts';
import { vscode } from '../vscode.ts';
import { clusterViewType } from '../window/registry.ts';
import { showPage } from '../window/show-page.ts';
import { ViewOutbox } from './view-outbox.ts';

export class ViewPanel implements vscode.WebviewPanelSerializer, vscode.Disposable {
  readonly #extensionUri: vscode.Uri;
  readonly #columns: Columns;
  readonly #registration: vscode.Disposable;
  readonly #loads = new Emitter<void>();
  readonly #leavings = new Emitter<void>();
  readonly #closings = new Emitter<void>();
  /** Navigations for a page that hasn't loaded yet, in their order. Only the newest of each type is kept. */
  readonly #waiting = new Map<Navigation['type'], Navigation>();
  #panel: vscode.WebviewPanel | undefined;
  /** Exists from the page's message `ready` until the page is hidden or closed. */
  #outbox: ViewOutbox | undefined;
  #rpc: RpcEnd | undefined;

  /** Fires when a page has loaded, before it gets the navigations that have waited for it. */
  readonly onLoad = this.#loads.event;
  /** Fires when the view is covered or closed. */
  readonly onLeave = this.#leavings.event;
  readonly onClose = this.#closings.event;

  constructor(extensionUri: vscode.Uri, columns: Columns) {
    this.#extensionUri = extensionUri;
    this.#columns = columns;
    this.#registration = vscode.window.registerWebviewPanelSerializer(clusterViewType, this);
  }

  get isOpen(): boolean {
    return this.#panel !== undefined;
  }

  get isVisible(): boolean {
    return this.#panel?.visible === true;
  }

  get isLoaded(): boolean {
    return this.#outbox !== undefined;
  }

  /** Answers the page's calls from now on. */
  serve(api: ExtensionApi): void {
    this.#rpc = serveExtension(api, (answer) => this.post(answer));
  }

  show(preserveFocus: boolean, column?: vscode.ViewColumn): void {
    if (this.#panel !== undefined) return this.#panel.reveal(column, preserveFocus);
    const place = { viewColumn: column ?? this.#columns.forClusterView(), preserveFocus };
    this.#use(vscode.window.createWebviewPanel(clusterViewType, 'Cluster view', place, { enableScripts: true }));
  }

  close(): void {
    this.#panel?.dispose();
  }

  /** Reaches the page only if it's loaded. */
  post(message: ToView): void {
    this.#outbox?.post(message);
  }

  /** Reaches the page now, or when it has loaded. */
  deliver(navigation: Navigation): void {
    if (this.isLoaded) return this.post(navigation);
    this.#waiting.delete(navigation.type);
    this.#waiting.set(navigation.type, navigation);
  }

  /** VS Code calls this when it restores the panel in a reopened window. That window has no cluster yet. */
  deserializeWebviewPanel(panel: vscode.WebviewPanel): Promise<void> {
    if (this.#panel === undefined) this.#use(panel);
    else panel.dispose();
    return Promise.resolve();
  }

  dispose(): void {
    this.close();
    this.#registration.dispose();
  }

  #use(panel: vscode.WebviewPanel): void {
    this.#panel = panel;
    panel.webview.options = { enableScripts: true, localResourceRoots: [] };
    const icon = (theme: string) => vscode.Uri.joinPath(this.#extensionUri, 'media', `cluster-${theme}.svg`);
    panel.iconPath = { light: icon('light'), dark: icon('dark') };
    panel.webview.onDidReceiveMessage((message: FromView) => this.#receive(message));
    panel.onDidChangeViewState(() => panel.visible || this.#leave());
    panel.onDidDispose(() => {
      if (this.#panel === panel) this.#panel = undefined;
      this.#leave();
      this.#closings.fire();
    });
    showPage(panel, this.#extensionUri, 'Cluster view', 'main.js');
  }

  #receive(message: FromView): void {
    if (message.type === 'rpc') this.#rpc?.take(message);
    else if (message.type === 'ready') this.#load();
    else if (message.type === 'synced') this.#outbox?.confirm();
  }

  #load(): void {
    this.#outbox = new ViewOutbox((message) => void this.#panel?.webview.postMessage(message));
    this.#loads.fire();
    for (const navigation of this.#waiting.values()) this.post(navigation);
    this.#waiting.clear();
  }

  #leave(): void {
    this.#outbox = undefined;
    this.#leavings.fire();
  }
}
