// The webview panels of the extension as tabs: lessons and exams at the left, the cluster view and reports at the
// right.
import type * as api from 'vscode';
import type { ExamPage } from '../../../webview/exam/protocol.ts';
import type { Page } from '../../../webview/lesson/protocol.ts';
import type { Theme } from '../../../webview/theme/default-themes.ts';
import { clusterViewType, examPageType, lessonPageType, appPageType, tourPageType } from '../../window/registry.ts';
import type { Work } from '../early/header.ts';
import type { Frame } from '../frame/frame.ts';
import { workOf } from '../frame/page-work.ts';
import type { Pane, Tab } from '../frame/pane.ts';
import type { Themes } from '../theme/themes.ts';
import { Disposable, EventEmitter } from '../values/api-values.ts';
import { FrameView } from './frame-view.ts';

type Place = api.ViewColumn | { readonly preserveFocus?: boolean };

const VIEW_STATE = 'page.clusterView';
const HAS_APP_PAGE = 'page.hasAppPage';

export class Panels {
  readonly #memory: api.Memento;
  readonly #frame: Frame;
  readonly #themes: Themes;
  readonly #open = new Map<string, Panel>();
  readonly #serializers = new Map<string, api.WebviewPanelSerializer>();
  readonly #closes = new EventEmitter<string>();
  readonly #workChanges = new EventEmitter<void>();
  /** What the open pages of a lesson and an exam show. The last one was in front most recently. */
  readonly #works = new Map<string, Work | undefined>();

  /** Fires with the type of the panel. */
  readonly onClose = this.#closes.event;
  readonly onWork = this.#workChanges.event;

  constructor(frame: Frame, themes: Themes, memory: api.Memento) {
    this.#memory = memory;
    this.#frame = frame;
    this.#themes = themes;
    themes.onChange(() => this.#open.forEach(({ webview }) => webview.paint()));
  }

  readonly create = (type: string, title: string, place: Place): Panel => {
    const isWork = type === lessonPageType || type === examPageType;
    const isAtSide = isWork || type === tourPageType;
    const webview = new FrameView(type, title, () =>
      type === clusterViewType ? this.#themes.current : this.#textTheme(isAtSide),
    );
    if (type === clusterViewType) this.#keepState(webview);
    // Get Started keeps the picture in sight.
    const area = type === appPageType && this.#frame.purpose === 'tour' ? 'terminals' : 'picture';
    const pane = this.#frame[isAtSide ? 'side' : area];
    const panel = new Panel(pane, webview, {
      title,
      isClosable: () => type !== clusterViewType && type !== this.#ownPage,
      onReveal: () => this.#frame.bringToFront(pane),
      isRetained: type !== clusterViewType,
    });
    this.#open.set(type, panel);
    if (isWork) this.#followWork(type, panel);
    if (type === appPageType) this.#rememberAppPage(panel);
    panel.onDidDispose(() => {
      this.#open.delete(type);
      if (type === clusterViewType) this.#forgetLevels();
      this.#closes.fire(type);
    });
    panel.reveal(undefined, typeof place === 'object' && place.preserveFocus === true);
    return panel;
  };

  readonly registerSerializer = (type: string, serializer: api.WebviewPanelSerializer): Disposable => {
    this.#serializers.set(type, serializer);
    return new Disposable(() => this.#serializers.delete(type));
  };

  get hasPage(): boolean {
    return this.#works.size > 0;
  }

  get work(): Work | undefined {
    return [...this.#works.values()].at(-1);
  }

  get(type: string): Panel | undefined {
    return this.#open.get(type);
  }

  /** Opens a panel that was open before a reload. */
  async restore(type: string, title: string): Promise<void> {
    if (this.#open.has(type)) return;
    await this.#serializers
      .get(type)
      ?.deserializeWebviewPanel(this.create(type, title, {}) as unknown as api.WebviewPanel, undefined);
  }

  /** Opens the application's page again if it was open before a reload. */
  async restoreAppPage(): Promise<void> {
    if (this.#memory.get(HAS_APP_PAGE) === true) await this.restore(appPageType, 'App');
  }

  #rememberAppPage(panel: Panel): void {
    void this.#memory.update(HAS_APP_PAGE, true);
    panel.onDidDispose(() => void this.#memory.update(HAS_APP_PAGE, false));
  }

  #followWork(type: string, panel: Panel): void {
    const works = this.#works;
    works.set(type, undefined);
    panel.webview.onPost = (page) => {
      const work = workOf(page as Page | ExamPage);
      if (work === undefined || work.address === works.get(type)?.address || !works.has(type)) return;
      works.set(type, work);
      this.#workChanges.fire();
    };
    panel.onDidChangeViewState(() => {
      const work = works.get(type);
      if (panel.visible && works.delete(type)) works.set(type, work);
      this.#workChanges.fire();
    });
    panel.onDidDispose(() => {
      works.delete(type);
      this.#workChanges.fire();
    });
  }

  #keepState(webview: FrameView): void {
    webview.state = this.#memory.get(VIEW_STATE);
    webview.onState = () => void this.#memory.update(VIEW_STATE, webview.state);
  }

  /** As in VS Code, a view that was closed opens at its top level, and in the present. Its preferences stay. */
  #forgetLevels(): void {
    const past = { goal: undefined, request: undefined, film: undefined, whatIf: undefined, isExplained: undefined };
    void this.#memory.update(VIEW_STATE, { ...this.#memory.get<object>(VIEW_STATE), ...past, levels: [] });
  }

  /** The page without which the user could not go on. */
  get #ownPage(): string | undefined {
    const { purpose } = this.#frame;
    if (purpose === 'tour') return tourPageType;
    return purpose === 'playground' ? undefined : purpose === 'exam' ? examPageType : lessonPageType;
  }

  #textTheme(isTinted: boolean): Theme {
    const { kind, properties } = this.#themes.current;
    const tint = `color-mix(in srgb, ${properties['--vscode-foreground']} 4%, ${properties['--vscode-editor-background']})`;
    return {
      kind,
      properties: {
        ...properties,
        '--vscode-font-size': `${this.#themes.textPx}px`,
        ...(isTinted && { '--vscode-editor-background': tint }),
      },
    };
  }
}

interface PanelOptions {
  readonly title: string;
  /** Otherwise the page unloads while it is hidden, as the cluster view expects. */
  readonly isRetained: boolean;
  readonly isClosable: () => boolean;
  readonly onReveal: () => void;
}

class Panel {
  visible = false;
  readonly webview: FrameView;
  readonly #pane: Pane;
  readonly #tab: Tab & { label: string };
  readonly #changes = new EventEmitter<void>();
  readonly #disposals = new EventEmitter<void>();
  readonly #onReveal: () => void;
  #isDisposed = false;

  readonly onDidChangeViewState = this.#changes.event;
  readonly onDidDispose = this.#disposals.event;

  constructor(pane: Pane, webview: FrameView, options: PanelOptions) {
    const close = (): void => this.dispose();
    this.#onReveal = options.onReveal;
    this.#pane = pane;
    this.webview = webview;
    this.#tab = {
      label: options.title,
      element: webview.element,
      get close() {
        return options.isClosable() ? close : undefined;
      },
      focus: () => webview.focus(),
      setVisible: (isVisible) => {
        this.visible = isVisible;
        if (isVisible) webview.load();
        else if (!options.isRetained) webview.unload();
        if (!this.#isDisposed) this.#changes.fire();
      },
    };
  }

  get title(): string {
    return this.#tab.label;
  }

  set title(title: string) {
    this.#tab.label = title;
    this.#pane.update();
  }

  reveal(_column?: api.ViewColumn, preserveFocus = false): void {
    if (this.#isDisposed) return;
    this.#pane.show(this.#tab, { preserveFocus });
    this.#onReveal();
  }

  dispose(): void {
    if (this.#isDisposed) return;
    this.#isDisposed = true;
    this.#pane.remove(this.#tab);
    this.webview.unload();
    this.#disposals.fire();
  }
}
