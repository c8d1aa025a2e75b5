// The groups of tabs, the text editors in them, and the commands of the workbench that arrange them.
import { posix } from 'node:path';
import type * as api from 'vscode';
import type { Documents } from './documents.ts';
import { Grid, type Layout } from './grid.ts';
import { flags, later, type Screen } from './screen.ts';
import type { TextDocument } from '../../web-app/values/text-document.ts';
import { EventEmitter, Range, Selection, TabInputText, TabInputTextDiff, Uri, ViewColumn } from './values.ts';

const SIDE_BAR_PX = 300;
const VISIBLE_LINES = 10;

export interface TextEditor {
  readonly document: TextDocument;
  readonly viewColumn: number;
  selection: Selection;
  readonly visibleRanges: readonly Range[];
  revealRange(range: Range): void;
  /** The texts after its lines, such as `6: Keep 3 pods running.`, for each type of decoration. */
  readonly notes: Map<unknown, readonly string[]>;
  setDecorations(type: unknown, places: readonly (Range | api.DecorationOptions)[]): void;
  edit(build: (edit: { setEndOfLine(eol: number): void }) => void): Promise<boolean>;
}

export interface Tab {
  readonly label: string;
  readonly input: unknown;
  readonly isDirty?: boolean;
  isPreview: boolean;
  group: TabGroup;
  editor?: TextEditor;
  /** Called when the tab has closed. */
  readonly onClose?: () => void;
}

export interface TabGroup {
  tabs: Tab[];
  activeTab: Tab | undefined;
  readonly viewColumn: number;
  readonly isActive: boolean;
}

export type Placement = Pick<api.TextDocumentShowOptions, 'preserveFocus' | 'preview' | 'selection'> & {
  readonly viewColumn?: number | undefined;
};

export class Tabs {
  readonly changes = new EventEmitter<{ readonly opened: readonly Tab[] }>();
  readonly groupChanges = new EventEmitter<void>();
  readonly editorChanges = new EventEmitter<TextEditor | undefined>();
  readonly selectionChanges = new EventEmitter<{
    textEditor: TextEditor;
    selections: readonly Selection[];
    kind: number | undefined;
  }>();
  readonly grid: Grid<TabGroup>;
  #active: TabGroup;
  #activeEditor: TextEditor | undefined;
  #hasSideBar = true;
  /** The height that the editors gain when the panel closes. */
  panelPx = 0;
  readonly #screen: Screen;
  readonly #documents: Documents;

  constructor(screen: Screen, documents: Documents) {
    this.#screen = screen;
    this.#documents = documents;
    this.#active = this.#createGroup();
    this.grid = new Grid(this.#active);
  }

  get activeGroup(): TabGroup {
    return this.#active;
  }

  get all(): readonly Tab[] {
    return this.grid.groups.flatMap(({ tabs }) => tabs);
  }

  get visibleEditors(): readonly TextEditor[] {
    return this.grid.groups.flatMap(({ activeTab }) => activeTab?.editor ?? []);
  }

  /** The active group and the tab in front of each group have a star. */
  get lines(): readonly string[] {
    const star = (isOn: boolean): string => (isOn ? '*' : '');
    const groups = this.grid.groups.map(
      ({ viewColumn, isActive, tabs, activeTab }) =>
        `column ${viewColumn}${star(isActive)}: ${tabs.map((tab) => `${tab.label}${star(tab === activeTab)}`).join(', ')}`,
    );
    return [...groups, JSON.stringify(this.grid.layout)];
  }

  /** `create` gets the group. If the group has a tab with the same input, that one comes to the front instead. */
  open(
    input: unknown,
    { viewColumn, preserveFocus = false, preview = false }: Placement,
    create: (group: TabGroup) => Tab,
  ): Tab {
    const group = this.#groupAt(viewColumn ?? ViewColumn.Active);
    const isText = input instanceof TabInputText || input instanceof TabInputTextDiff;
    const known = group.tabs.find((tab) => isText && JSON.stringify(tab.input) === JSON.stringify(input));
    const tab = known ?? create(group);
    const replaced = known === undefined && preview ? group.tabs.find(({ isPreview }) => isPreview) : undefined;
    tab.isPreview = preview && (known?.isPreview ?? true);
    if (known === undefined) group.tabs.push(tab);
    group.activeTab = tab;
    if (!preserveFocus) this.#active = group;
    if (replaced !== undefined) this.close(replaced);
    this.#announce(known === undefined ? [tab] : []);
    return tab;
  }

  reveal(tab: Tab, { viewColumn, preserveFocus = false }: Placement = {}): void {
    const group = viewColumn === undefined ? tab.group : this.#groupAt(viewColumn);
    const isMoved = group !== tab.group;
    if (isMoved) this.#move(tab, group);
    group.activeTab = tab;
    if (!preserveFocus) this.#active = group;
    this.#announce(isMoved ? [tab] : []);
  }

  close(tab: Tab): void {
    if (!tab.group.tabs.includes(tab)) return;
    this.#takeOut(tab);
    tab.onClose?.();
    const document = tab.editor?.document;
    if (document !== undefined && !this.all.some(({ editor }) => editor?.document === document))
      this.#documents.close(document);
    this.#announce([]);
  }

  closeGroup(group: TabGroup): void {
    for (const tab of group.tabs) this.close(tab);
    if (this.grid.groups.includes(group)) this.#removeIfEmpty(group);
  }

  readonly window = {
    createTextEditorDecorationType: () => {
      const type = {
        dispose: (): void => {
          for (const editor of this.visibleEditors) editor.notes.delete(type);
          this.#screen.show('the mark in the editor goes');
        },
      };
      return type;
    },
    showTextDocument: async (
      source: Uri | TextDocument,
      placement: Placement = {},
    ): Promise<TextEditor | undefined> => {
      const document = source instanceof Uri ? await this.#documents.open(source) : source;
      const label = posix.basename(document.uri.path);
      return later(() => this.#openText(label, new TabInputText(document.uri), document, placement).editor);
    },
  };

  readonly commands: Readonly<Record<string, (...args: never[]) => unknown>> = {
    'vscode.diff': async (left: Uri, right: Uri, title: string, placement: Placement) => {
      await this.#documents.open(left);
      this.#openText(title, new TabInputTextDiff(left, right), await this.#documents.open(right), placement);
    },
    'vscode.getEditorLayout': () => this.grid.layout,
    'vscode.setEditorLayout': (layout: Layout) => this.#arrange(layout),
    'workbench.action.editorLayoutSingle': () => this.#arrange({ orientation: 0, groups: [{}] }),
    'workbench.action.focusFirstEditorGroup': () => this.#focus(this.grid.groups[0]),
    'workbench.action.toggleMaximizeEditorGroup': () =>
      void (this.grid.maximised = this.grid.maximised ? undefined : this.#active),
    'workbench.action.focusSecondEditorGroup': () => this.#focus(this.grid.groups[1]),
    'workbench.action.focusThirdEditorGroup': () => this.#focus(this.grid.groups[2]),
    'workbench.action.focusFourthEditorGroup': () => this.#focus(this.grid.groups[3]),
    // Only the number of its column is right.
    'workbench.action.newGroupBelow': () => this.#focus(this.#split(this.#active, 'right')),
    'editor.action.quickFix': () => undefined,
    'workbench.action.newGroupLeft': () => this.#focus(this.#split(this.#active, 'left')),
    'workbench.action.newGroupRight': () => this.#focus(this.#split(this.#active, 'right')),
    'workbench.action.moveEditorToLeftGroup': () => {
      const { activeTab, viewColumn } = this.#active;
      const left = this.grid.groups[viewColumn - 2] ?? this.#split(this.#active, 'left');
      if (activeTab !== undefined) this.reveal(activeTab, { viewColumn: left.viewColumn });
    },
    'workbench.action.moveEditorToFirstGroup': () =>
      this.#active.activeTab && this.reveal(this.#active.activeTab, { viewColumn: 1 }),
    'workbench.action.closePanel': () => {
      this.grid.heightPx += this.panelPx;
      this.panelPx = 0;
    },
    'workbench.action.closeSidebar': () => {
      if (this.#hasSideBar) this.grid.widthPx += SIDE_BAR_PX;
      this.#hasSideBar = false;
    },
    'workbench.action.focusSideBar': () => {
      if (!this.#hasSideBar) this.grid.widthPx -= SIDE_BAR_PX;
      this.#hasSideBar = true;
    },
  };

  #openText(label: string, input: unknown, document: TextDocument, { preview = true, ...placement }: Placement): Tab {
    const tab = this.open(input, { ...placement, preview }, (group) => {
      const created: Tab = {
        label,
        input,
        group,
        isPreview: preview,
        get isDirty() {
          return document.isDirty;
        },
        editor: {
          document,
          selection: new Selection(0, 0, 0, 0),
          get viewColumn() {
            return created.group.viewColumn;
          },
          visibleRanges: [new Range(0, 0, VISIBLE_LINES - 1, 0)],
          notes: new Map(),
          setDecorations: (type, places) => {
            const notes: string[] = [];
            for (const place of places)
              if ('range' in place)
                notes.push(`${place.range.end.line + 1}: ${place.renderOptions?.after?.contentText}`);
              else this.#screen.show(`${label} marks lines ${place.start.line + 1} to ${place.end.line + 1}`);
            created.editor?.notes.set(type, notes);
          },
          revealRange: ({ start }) => this.#screen.show(`${label} scrolls to line ${start.line + 1}`),
          edit: (build) => later(() => (build({ setEndOfLine: (newEol) => document.edit([{ newEol }]) }), true)),
        },
      };
      return created;
    });
    const { selection } = placement;
    if (selection !== undefined && tab.editor !== undefined)
      tab.editor.selection = new Selection(selection.start, selection.end);
    const name = input instanceof TabInputText ? document.uri.toString(true) : label;
    this.#screen.show(
      `editor in column ${tab.group.viewColumn}: ${name}${flags({ preview, 'without focus': placement.preserveFocus })}`,
    );
    return tab;
  }

  #createGroup(): TabGroup {
    const group = { tabs: [], activeTab: undefined } as unknown as TabGroup;
    return Object.defineProperties(group, {
      viewColumn: { get: () => this.grid.groups.indexOf(group) + 1 },
      isActive: { get: () => group === this.#active },
    });
  }

  /** A column that does not exist yet is created after the last one. */
  #groupAt(viewColumn: number): TabGroup {
    const { groups } = this.grid;
    if (viewColumn === ViewColumn.Active) return this.#active;
    const index = viewColumn === ViewColumn.Beside ? this.#active.viewColumn : viewColumn - 1;
    return groups[index] ?? this.#split(groups.at(-1) ?? this.#active, 'right');
  }

  #split(beside: TabGroup, side: 'left' | 'right'): TabGroup {
    const group = this.#createGroup();
    this.grid.split(beside, side, group);
    return group;
  }

  #focus(group = this.#active): void {
    if (group !== this.grid.maximised) this.grid.maximised = undefined;
    this.#active = group;
    this.groupChanges.fire();
    this.#noteActiveEditor();
  }

  #arrange(layout: Layout): void {
    const lost = this.grid.arrange(layout, () => this.#createGroup());
    const last = this.grid.groups.at(-1) ?? this.#active;
    for (const tab of lost.flatMap(({ tabs }) => tabs)) last.tabs.push(Object.assign(tab, { group: last }));
    last.activeTab ??= last.tabs.at(-1);
    this.#focus(lost.includes(this.#active) ? last : this.#active);
  }

  #move(tab: Tab, group: TabGroup): void {
    group.tabs.push(tab);
    this.#takeOut(tab);
    tab.group = group;
  }

  #takeOut(tab: Tab): void {
    const { group } = tab;
    group.tabs = group.tabs.filter((each) => each !== tab);
    if (group.activeTab === tab) group.activeTab = group.tabs.at(-1);
    this.#removeIfEmpty(group);
  }

  /** A group disappears with its last tab, unless it is the only one. */
  #removeIfEmpty(group: TabGroup): void {
    const { viewColumn } = group;
    if (group.tabs.length > 0 || this.grid.groups.length === 1) return;
    this.grid.remove(group);
    if (group === this.#active) this.#active = this.grid.groups[Math.max(0, viewColumn - 2)] ?? group;
    void later(() => this.groupChanges.fire());
  }

  #announce(opened: readonly Tab[]): void {
    this.changes.fire({ opened });
    this.#noteActiveEditor();
  }

  #noteActiveEditor(): void {
    const editor = this.#active.activeTab?.editor;
    if (editor !== this.#activeEditor) this.editorChanges.fire((this.#activeEditor = editor));
  }
}
