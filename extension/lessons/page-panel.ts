// The editor tab with the lesson page, or with that of mock exams or rehearsals. It passes messages between the page
// and its owner.
import { vscode } from '../vscode.ts';
import { Emitter } from '../lab/emitter.ts';
import { showPage } from '../window/show-page.ts';

interface PageKind<Page> {
  readonly type: string;
  /** The title until the first page is posted. */
  readonly name: string;
  /** Its file in dist/webview. */
  readonly script: string;
  /** Default: that of lessons. */
  readonly icon?: 'cluster';
  readonly allowsInlineStyles?: boolean;
  readonly titleOf: (page: Page) => string;
}

export class PagePanel<Page, FromPage> implements vscode.Disposable {
  readonly #kind: PageKind<Page>;
  readonly #extensionUri: vscode.Uri;
  readonly #messages = new Emitter<FromPage>();
  readonly #visibility = new Emitter<void>();
  readonly #closes = new Emitter<void>();
  #panel: vscode.WebviewPanel | undefined;
  #hasLoaded = false;

  constructor(extensionUri: vscode.Uri, kind: PageKind<Page>) {
    this.#kind = kind;
    this.#extensionUri = extensionUri;
  }

  readonly onMessage = this.#messages.event;
  /** Fires when the page may have been shown, hidden or closed. */
  readonly onVisibility = this.#visibility.event;
  readonly onClose = this.#closes.event;

  /** It has the keyboard. */
  get isActive(): boolean {
    return this.#panel?.active === true;
  }

  get isVisible(): boolean {
    return this.#panel?.visible === true;
  }

  /** Whether the page has sent its first message. */
  get hasLoaded(): boolean {
    return this.#hasLoaded;
  }

  /** Undefined while the page is closed. */
  get viewColumn(): vscode.ViewColumn | undefined {
    return this.#panel?.viewColumn;
  }

  get isOpen(): boolean {
    return this.#panel !== undefined;
  }

  get hasCoveredTab(): boolean {
    return coveredTabs(this.#kind.type).length > 0;
  }

  reveal(viewColumn?: vscode.ViewColumn): void {
    if (this.#panel !== undefined) return this.#panel.reveal(viewColumn);
    // A new panel would stand beside it.
    if (this.hasCoveredTab) void vscode.window.tabGroups.close(coveredTabs(this.#kind.type), true);
    // Open folds and typed text survive while a file covers the page.
    const options = { retainContextWhenHidden: true, enableFindWidget: true };
    this.use(
      vscode.window.createWebviewPanel(this.#kind.type, this.#kind.name, viewColumn ?? vscode.ViewColumn.One, options),
    );
  }

  /** Takes over a panel, also one that VS Code has restored in a reopened window. */
  use(panel: vscode.WebviewPanel): void {
    if (this.#panel !== undefined) return void panel.dispose();
    this.#panel = panel;
    const { webview } = panel;
    const icon = (theme: string): vscode.Uri =>
      vscode.Uri.joinPath(this.#extensionUri, 'media', `${this.#kind.icon ?? 'lesson'}-${theme}.svg`);
    panel.iconPath = { light: icon('light'), dark: icon('dark') };
    webview.options = { enableScripts: true, enableForms: true, localResourceRoots: [] };
    webview.onDidReceiveMessage((message: FromPage) => {
      this.#hasLoaded = true;
      this.#messages.fire(message);
    });
    panel.onDidChangeViewState(() => this.#visibility.fire());
    panel.onDidDispose(() => {
      this.#panel = undefined;
      this.#hasLoaded = false;
      this.#visibility.fire();
      this.#closes.fire();
    });
    showPage(panel, this.#extensionUri, this.#kind.name, this.#kind.script, this.#kind);
  }

  post(page: Page): void {
    if (this.#panel === undefined) return;
    const title = this.#kind.titleOf(page);
    if (this.#panel.title !== title) this.#panel.title = title;
    void this.#panel.webview.postMessage(page);
  }

  dispose(): void {
    this.#panel?.dispose();
  }
}

/** After a reload, VS Code hands a covered tab to the extension only when the user clicks it. */
function coveredTabs(type: string): readonly vscode.Tab[] {
  return vscode.window.tabGroups.all
    .flatMap(({ tabs, activeTab }) => tabs.filter((tab) => tab !== activeTab))
    .filter(({ input }) => input instanceof vscode.TabInputWebview && input.viewType.endsWith(type));
}
