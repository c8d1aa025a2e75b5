// Webview panels. Their pages run no code: each sends `ready` when it is loaded, answers `sync`, and keeps the other
// messages.
import type * as api from 'vscode';
import { flags, later, type Screen } from './screen.ts';
import type { Placement, Tab, Tabs } from './tabs.ts';
import { EventEmitter, TabInputWebview } from './values.ts';

export class Panel {
  title: string;
  iconPath: unknown;
  readonly viewType: string;
  readonly received: unknown[] = [];
  readonly posts = new EventEmitter<unknown>();
  readonly fromPage = new EventEmitter<unknown>();
  readonly #stateChanges = new EventEmitter<void>();
  readonly #disposal = new EventEmitter<void>();
  readonly #tabs: Tabs;
  readonly #isRetained: boolean;
  #tab: Tab | undefined;
  #wasVisible = false;
  #isLoaded = false;
  isDisposed = false;

  readonly onDidChangeViewState = this.#stateChanges.event;
  readonly onDidDispose = this.#disposal.event;
  readonly webview = {
    html: '',
    options: {} as api.WebviewOptions,
    cspSource: 'https://webview.invalid',
    onDidReceiveMessage: this.fromPage.event,
    postMessage: (message: unknown): Promise<boolean> => {
      if (this.isDisposed) throw new Error('Webview is disposed');
      if (!this.#isLoaded) return Promise.resolve(false);
      if ((message as { readonly type?: string }).type === 'sync') {
        this.fromPage.fire({ type: 'synced' });
        return Promise.resolve(true);
      }
      this.received.push(message);
      this.posts.fire(message);
      return Promise.resolve(true);
    },
  };

  constructor(screen: Screen, tabs: Tabs, { viewType, title, placement, isRetained }: PanelParts) {
    this.viewType = viewType;
    this.title = title;
    this.#tabs = tabs;
    this.#isRetained = isRetained;
    void later(() => {
      if (this.isDisposed) return;
      const input = new TabInputWebview(`mainThreadWebview-${viewType}`);
      tabs.changes.event(() => this.#follow());
      tabs.open(input, placement, (group) => {
        const tab = { input, group, isPreview: false, onClose: () => this.dispose() };
        return (this.#tab = Object.defineProperty(tab, 'label', { get: () => this.title }) as Tab);
      });
      screen.show(`panel in column ${this.viewColumn}: ${title}${flags({ 'without focus': placement.preserveFocus })}`);
    });
  }

  get visible(): boolean {
    return !this.isDisposed && this.#tab?.group.activeTab === this.#tab;
  }

  get viewColumn(): number | undefined {
    return this.#tab?.group.viewColumn;
  }

  reveal(viewColumn?: number, preserveFocus = false): void {
    if (this.isDisposed) throw new Error('Webview is disposed');
    void later(() => this.#tab && !this.isDisposed && this.#tabs.reveal(this.#tab, { viewColumn, preserveFocus }));
  }

  dispose(): void {
    if (this.isDisposed) return;
    this.isDisposed = true;
    this.#disposal.fire();
    void later(() => this.#tab && this.#tabs.close(this.#tab));
  }

  /** A hidden page is unloaded, unless the panel retains it. */
  #follow(): void {
    const { visible } = this;
    if (visible === this.#wasVisible || this.isDisposed) return;
    this.#wasVisible = visible;
    this.#isLoaded &&= visible || this.#isRetained;
    this.#stateChanges.fire();
    void later(() => {
      if (this.#isLoaded || !this.visible || this.webview.options.enableScripts !== true || this.webview.html === '')
        return;
      this.#isLoaded = true;
      this.fromPage.fire({ type: 'ready' });
    });
  }
}

interface PanelParts {
  readonly viewType: string;
  readonly title: string;
  readonly placement: Placement;
  readonly isRetained: boolean;
}

export class Panels {
  readonly created = new EventEmitter<Panel>();
  readonly #all: Panel[] = [];
  readonly #serializers = new Map<string, { deserializeWebviewPanel(panel: Panel, state: unknown): unknown }>();
  readonly #screen: Screen;
  readonly #tabs: Tabs;

  constructor(screen: Screen, tabs: Tabs) {
    this.#screen = screen;
    this.#tabs = tabs;
  }

  find(viewType: string): Panel | undefined {
    return this.#all.find((panel) => panel.viewType === viewType && !panel.isDisposed);
  }

  /** As VS Code does with a panel of the earlier window. */
  async restore(viewType: string, state?: unknown): Promise<void> {
    await this.#serializers
      .get(viewType)
      ?.deserializeWebviewPanel(this.window.createWebviewPanel(viewType, 'Restored', 1, {}), state);
  }

  readonly window = {
    createWebviewPanel: (
      viewType: string,
      title: string,
      place: number | Placement,
      options: api.WebviewPanelOptions,
    ): Panel => {
      const placement = typeof place === 'number' ? { viewColumn: place } : place;
      const panel = new Panel(this.#screen, this.#tabs, {
        viewType,
        title,
        placement,
        isRetained: options.retainContextWhenHidden === true,
      });
      this.#all.push(panel);
      this.created.fire(panel);
      return panel;
    },
    registerWebviewPanelSerializer: (
      viewType: string,
      serializer: { deserializeWebviewPanel(panel: Panel): unknown },
    ) => this.#screen.register(this.#serializers, viewType, serializer),
  };
}
