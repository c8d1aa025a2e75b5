// The tabs of the page's one editor pane, and the functions and commands of VS Code's API that open them.
import { render } from 'lit';
import type * as api from 'vscode';
import { nameOf } from '../files/paths.ts';
import { EventEmitter, type Range, type Selection, TabInputText, TabInputTextDiff, Uri } from '../values/api-values.ts';
import type { TextDocument } from '../values/text-document.ts';
import { type EditorServices, elementWith } from './editor-context.ts';
import { type EditorTab, editorPane } from './editor-pane.ts';
import { revealName } from './reveal-name.ts';
import { type DecorationType, TextEditor } from './text-editor.ts';

export interface ShowOptions {
  readonly preserveFocus?: boolean;
  /** The next preview replaces this tab, unless the user has edited it. */
  readonly preview?: boolean;
  readonly selection?: Range;
  /** The page has one pane for all columns. */
  readonly viewColumn?: number;
}

type TabChange = Readonly<Record<'opened' | 'closed' | 'changed', readonly EditorTab[]>>;

export class Editors {
  readonly element = elementWith('editor-pane');
  readonly #services: EditorServices;
  readonly #tabChanges = new EventEmitter<TabChange>();
  readonly #shows = new EventEmitter<{ readonly preserveFocus: boolean }>();
  readonly #editorChanges = new EventEmitter<TextEditor | undefined>();
  readonly #selectionChanges = new EventEmitter<{
    textEditor: TextEditor;
    selections: readonly Selection[];
    kind: number;
  }>();
  #tabs: readonly EditorTab[] = [];
  /** The same tabs. The last one is in front. */
  #byUse: readonly EditorTab[] = [];

  constructor(services: EditorServices) {
    this.#services = services;
    new ResizeObserver(() => revealName(this.element)).observe(this.element);
    services.host.onKeys(() => this.#draw());
    const { workspace } = services.documents;
    workspace.onDidCloseTextDocument((document) => document.isClosed && this.#remove(this.#tabsOf(document)));
    workspace.onDidChangeTextDocument(({ document }) => {
      if (document.isDirty) for (const tab of this.#tabsOf(document)) tab.isPreview = false;
      if (document === this.active?.document) this.#draw();
    });
  }

  readonly onDidChangeTabs = this.#tabChanges.event;
  /** A listener must make the pane visible before it returns. */
  readonly onDidShow = this.#shows.event;

  get tabs(): readonly EditorTab[] {
    return this.#tabs;
  }

  get activeTab(): EditorTab | undefined {
    return this.#byUse.at(-1);
  }

  get active(): TextEditor | undefined {
    return this.activeTab?.editor;
  }

  get visible(): readonly TextEditor[] {
    return this.active === undefined ? [] : [this.active];
  }

  focus(): void {
    this.active?.focus();
  }

  async show(source: Uri | TextDocument, options: ShowOptions = {}): Promise<TextEditor> {
    const document = await this.#services.documents.open(source instanceof Uri ? source : source.uri);
    return this.#open({ label: nameOf(document.uri.path), document }, options);
  }

  /** Saves files first, and asks before it drops another edit. Resolves to false if the tabs stay open. */
  async close(which: object | readonly object[]): Promise<boolean> {
    const closing = this.#tabs.filter((tab) => [which].flat().includes(tab));
    for (const {
      editor: { document },
      label,
    } of closing) {
      if (!document.isDirty || this.#tabsOf(document).some((tab) => !closing.includes(tab))) continue;
      const isSaved = document.uri.scheme === 'file' && (await document.save());
      if (!isSaved && !(await this.#services.host.confirm(`Your changes to ${label} are not saved.`, 'Discard Them')))
        return false;
    }
    this.#remove(closing);
    return true;
  }

  readonly window = {
    showTextDocument: (source: Uri | TextDocument, options?: ShowOptions) => this.show(source, options),
    onDidChangeActiveTextEditor: this.#editorChanges.event,
    onDidChangeTextEditorSelection: this.#selectionChanges.event,
    createTextEditorDecorationType: (options: api.DecorationRenderOptions): DecorationType => {
      const style = styleOf(options);
      const type: DecorationType = {
        key: style,
        style,
        isOutline: options.outlineColor !== undefined,
        dispose: () => this.#tabs.forEach(({ editor }) => editor.setDecorations(type, [])),
      };
      return type;
    },
  };

  readonly commands = {
    'vscode.open': (uri: Uri) => this.show(uri),
    'vscode.diff': async (left: Uri, right: Uri, label: string, options: ShowOptions = {}) => {
      const { documents } = this.#services;
      this.#open({ label, original: await documents.open(left), document: await documents.open(right) }, options);
    },
    'editor.action.showHover': () => this.active?.explain(),
    'editor.action.quickFix': () => this.active?.offerFixes(),
    'workbench.actions.view.problems': () => this.#listProblems(),
  };

  #open(
    { label, document, original }: { label: string; document: TextDocument; original?: TextDocument },
    options: ShowOptions,
  ): TextEditor {
    const { preview = true, preserveFocus = false, selection } = options;
    const known = this.#tabsOf(document).find((tab) => tab.original === original);
    const replaced = known === undefined && preview ? this.#tabs.filter(({ isPreview }) => isPreview) : [];
    const tab = known ?? this.#createTab(label, document, original);
    tab.isPreview &&= preview;
    if (known === undefined) this.#tabs = [...this.#tabs, tab];
    this.#bringToFront(tab, known === undefined ? { opened: [tab] } : { changed: [tab] });
    this.#remove(replaced);
    this.#shows.fire({ preserveFocus });
    if (selection !== undefined) {
      tab.editor.selection = selection;
      tab.editor.revealRange(selection);
    }
    if (!preserveFocus) this.focus();
    return tab.editor;
  }

  #createTab(label: string, document: TextDocument, original: TextDocument | undefined): EditorTab {
    const showPlace = (uri: Uri, selection: Range) => this.show(uri, { selection });
    const editor = new TextEditor({ ...this.#services, document, showPlace }, original);
    editor.onDidChangeSelection((kind) =>
      this.#selectionChanges.fire({ textEditor: editor, selections: [editor.selection], kind }),
    );
    return {
      label,
      editor,
      original,
      input: original === undefined ? new TabInputText(document.uri) : new TabInputTextDiff(original.uri, document.uri),
      firstText: document.getText(),
      isPreview: true,
      get isDirty() {
        return document.isDirty;
      },
    };
  }

  #tabsOf(document: TextDocument): readonly EditorTab[] {
    return this.#tabs.filter(({ editor }) => editor.document === document);
  }

  #bringToFront(tab: EditorTab, change: Partial<TabChange>): void {
    this.#reorder([...this.#byUse.filter((each) => each !== tab), tab], change);
  }

  #remove(closed: readonly EditorTab[]): void {
    if (closed.length === 0) return;
    const hadFocus = this.element.contains(document.activeElement);
    this.#tabs = this.#tabs.filter((tab) => !closed.includes(tab));
    this.#reorder(
      this.#byUse.filter((tab) => !closed.includes(tab)),
      { closed },
    );
    const used = this.#tabs.flatMap(({ editor, original }) => [editor.document, original]);
    for (const { editor, original } of closed) {
      editor.dispose();
      for (const each of [editor.document, original])
        if (each !== undefined && !used.includes(each)) this.#services.documents.close(each);
    }
    if (hadFocus) this.focus();
  }

  #reorder(byUse: readonly EditorTab[], change: Partial<TabChange>): void {
    const earlier = this.active;
    this.#byUse = byUse;
    this.#draw();
    this.#tabChanges.fire({ opened: [], closed: [], changed: [], ...change });
    if (this.active !== earlier) this.#editorChanges.fire(this.active);
  }

  #draw(): void {
    const select = (tab: EditorTab): void => this.#bringToFront(tab, { changed: [tab] });
    this.element.style.setProperty('--editor-lines', String(this.active?.document.lineCount ?? 0));
    const { tabs, activeTab } = this;
    render(
      activeTab && editorPane({ ...this.#services, tabs, activeTab, select, close: (tab) => this.close(tab) }),
      this.element,
    );
    requestAnimationFrame(() => revealName(this.element));
  }

  async #listProblems(): Promise<void> {
    const { languages, host } = this.#services;
    const places = new Map<string, { readonly uri: Uri; readonly range: Range }>();
    for (const [key, diagnostics] of languages.allDiagnostics) {
      const uri = Uri.parse(key);
      for (const { range, message } of diagnostics)
        places.set(`${nameOf(uri.path)}, line ${range.start.line + 1}: ${message}`, { uri, range });
    }
    const place = places.get((await host.showQuickPick([...places.keys()], { title: 'Problems' })) ?? '');
    if (place !== undefined) await this.show(place.uri, { selection: place.range });
  }
}

function styleOf({ opacity, backgroundColor, borderColor, outlineColor }: api.DecorationRenderOptions): string {
  const colour = (value: string | api.ThemeColor): string =>
    typeof value === 'string' ? value : `var(--vscode-${value.id.replaceAll('.', '-')}, var(--tint))`;
  return [
    opacity && `opacity: ${opacity};`,
    backgroundColor && `background: var(--first-background, ${colour(backgroundColor)});`,
    borderColor && `box-shadow: inset 2px 0 var(--first-border, ${colour(borderColor)});`,
    outlineColor && `outline: 1px solid ${colour(outlineColor)}; border-radius: 3px;`,
  ].join('');
}
