// Chooses the column for a single new tab, so that the lesson page, files and the cluster view stay apart, in this
// order. In a narrow window the files are tabs beside the lesson page, or in a milestone beside the cluster view.
import { vscode } from '../vscode.ts';
import { noteClosedPart } from './closed-parts.ts';
import {
  type ColumnContent,
  minBesideStackPx,
  standardPx,
  widthsBesideStack,
  widthsWithNewColumn,
} from './column-widths.ts';
import { fromLeftToRight, inGroup, readGrid, setGrid, totalPx } from './editor-groups.ts';
import { fileOf, isClusterView, isHome, isLessonPage, isRehearsalPage, isTerminal } from './tab-kinds.ts';

/** A narrower window has no room for a lesson page, a file and the cluster view side by side. */
const threeColumnsPx = 1200;
/** The width of the editor area in such a window if the side bar is open. */
const minAreaPx = 850;

/** The URI schemes of documents from the cluster, and of new files. */
const ownSchemes: ReadonlySet<string> = new Set([
  'kubelab',
  'kubelab-diff',
  'kubelab-rendered',
  'kubelab-fault',
  'untitled',
]);

/** The page has columns of its own. */
export type Columns = Pick<EditorColumns, keyof EditorColumns>;

export class EditorColumns implements vscode.Disposable {
  readonly #workspaceState: vscode.Memento;
  /** The cluster view reports this width. Until then, the window counts as wide. */
  #windowPx = threeColumnsPx;
  /** New tabs that were not active yet. VS Code reports a new tab before it shows it. */
  readonly #newTabs = new WeakSet<vscode.Tab>();
  /** The URIs of the files that the user has worked in, the latest last. */
  readonly #visited = new Set<string>();
  #isArranging = false;
  #sharesPictureColumn = false;
  readonly #subscriptions = [
    vscode.window.tabGroups.onDidChangeTabs(({ opened }) => {
      if (!this.#isArranging) for (const tab of opened) this.#newTabs.add(tab);
      this.#handleTabChange();
    }),
    vscode.window.tabGroups.onDidChangeTabGroups(() => this.#handleTabChange()),
    vscode.window.onDidChangeActiveTextEditor(() => this.#noteVisit()),
  ];

  constructor(workspaceState: vscode.Memento) {
    this.#workspaceState = workspaceState;
    this.#noteVisit();
  }

  /** The URIs of the files that the user has worked in, the latest first. */
  recentFiles(): readonly string[] {
    return [...this.#visited].reverse();
  }

  #noteVisit(): void {
    const uri = vscode.window.activeTextEditor?.document.uri.toString();
    if (uri === undefined || this.#isArranging) return;
    this.#visited.delete(uri);
    this.#visited.add(uri);
  }

  noteWindowWidth(px: number): void {
    this.#windowPx = px;
  }

  /** While this is on, files open as tabs beside the cluster view. */
  sharePictureColumn(isShared: boolean): void {
    this.#sharesPictureColumn = isShared;
  }

  /** Whether the cluster view would cover the file that has the keyboard. */
  isEditingOverPicture(): boolean {
    const { activeTab, tabs } = vscode.window.tabGroups.activeTabGroup;
    return activeTab !== undefined && fileOf(activeTab) !== undefined && tabs.some(isClusterView);
  }

  dispose(): void {
    vscode.Disposable.from(...this.#subscriptions).dispose();
  }

  /**
   * Returns the column for files and descriptions. If a wide window has only a lesson page, this creates a column
   * beside it.
   */
  forFiles(): Promise<vscode.ViewColumn> {
    return this.#fileColumn(({ activeTab }) => activeTab !== undefined && isLessonPage(activeTab));
  }

  /**
   * Returns the column for a document that belongs beside the active file, and must not cover the cluster view or a
   * lesson.
   */
  async besideFiles(): Promise<vscode.ViewColumn> {
    const own = await this.forFiles();
    if (own === vscode.ViewColumn.Active) return vscode.ViewColumn.Beside;
    const next = fromLeftToRight().find((group) => group.viewColumn === own + 1);
    if (next?.tabs.some((tab) => isBesideFiles(tab) || isLessonPage(tab) || isTerminal(tab)) === true)
      await inGroup(own, 'newGroupRight');
    return own + 1;
  }

  /** Returns the column for the cluster view: a new last column, or the active one if no editor is open. */
  forClusterView(): vscode.ViewColumn {
    const columns = fromLeftToRight();
    const shared = columns.find((group) => group.tabs.some(isRehearsalPage)) ?? this.#sharedGroup;
    if (shared !== undefined) return shared.viewColumn;
    if (columns.every((group) => group.tabs.length === 0)) return vscode.ViewColumn.Active;
    void addColumn('cluster view', untilClusterViewIsOpen);
    return columns.length + 1;
  }

  /** A rehearsal shares the column of the cluster view, because three columns would be too narrow. */
  forRehearsal(): vscode.ViewColumn {
    return fromLeftToRight().find((group) => group.tabs.some(isClusterView))?.viewColumn ?? vscode.ViewColumn.Beside;
  }

  /**
   * Returns the column for the lesson page: the first one, which is new if the page would cover a manifest or the
   * cluster view.
   */
  async forLesson(): Promise<vscode.ViewColumn> {
    const { tabs } = fromLeftToRight()[0] ?? { tabs: [] };
    if (tabs.some(isClusterView) || (this.#windowPx >= threeColumnsPx && tabs.some(isManifest))) {
      await addColumn('lesson', () => inGroup(1, 'newGroupLeft'));
    }
    return vscode.ViewColumn.One;
  }

  /** Tabs that `arrange` opens stay where it puts them. */
  async whileArranging(arrange: () => Promise<void>): Promise<void> {
    this.#isArranging = true;
    await arrange().finally(() => (this.#isArranging = false));
  }

  /** The group of the files and the cluster view. If the view is closed, it's the one beside the lesson page. */
  get #sharedGroup(): vscode.TabGroup | undefined {
    if (!this.#sharesPictureColumn) return undefined;
    const others = fromLeftToRight().filter(({ tabs }) => !tabs.some(isLessonPage) && !tabs.some(isTerminal));
    return others.find(({ tabs }) => tabs.some(isClusterView)) ?? others[0];
  }

  #handleTabChange(): void {
    for (const { activeTab, isActive, tabs } of vscode.window.tabGroups.all) {
      // A cluster view that has just opened may take the focus from a new tab.
      const coversLesson = tabs.some(isLessonPage);
      if (activeTab !== undefined && (isActive || coversLesson) && this.#newTabs.delete(activeTab))
        void this.#separate(activeTab, coversLesson);
    }
  }

  async #fileColumn(isLessonColumn: (group: vscode.TabGroup) => boolean): Promise<vscode.ViewColumn> {
    const shared = this.#sharedGroup;
    if (shared !== undefined) return shared.viewColumn;
    const { activeTabGroup } = vscode.window.tabGroups;
    const columns = fromLeftToRight().filter(
      (group) => !group.tabs.some(isBesideFiles) && !group.tabs.some(isTerminal),
    );
    const free = columns.filter((group) => !isLessonColumn(group));
    const found = free.find((group) => group === activeTabGroup) ?? free[0];
    if (found !== undefined) return found.viewColumn;
    const [lesson] = columns;
    // Only the column of the cluster view exists. The file opens there, and then moves to a new column at once.
    if (lesson === undefined) return vscode.ViewColumn.Active;
    if (this.#windowPx < threeColumnsPx) return lesson.viewColumn;
    await addColumn('files', () => inGroup(1, 'newGroupRight'));
    await widenFileColumn(this.#workspaceState);
    // `activeTabGroup` may still be the column of the lesson.
    return vscode.ViewColumn.Two;
  }

  /**
   * Moves a new tab that covers other content to a separate column. A move reopens the tab, so this may run a second
   * time for it.
   */
  async #separate(tab: vscode.Tab, coversLesson: boolean): Promise<void> {
    if (isBesideFiles(tab) || isLessonPage(tab) || isHome(tab)) return;
    if (tab.group.viewColumn === this.#sharedGroup?.viewColumn) return;
    if (tab.group.tabs.some(isBesideFiles)) {
      await addColumn('files', () => inGroup(tab.group.viewColumn, 'moveEditorToLeftGroup'));
    } else if (this.#windowPx >= threeColumnsPx && coversLesson && isManifest(tab) && isClusterViewOpen()) {
      await this.#moveToFiles(tab);
    } else if (coversLessonTerminal(tab)) {
      // A manifest moves on from there. A column created now would split the terminal's group, because the new tab
      // takes the focus back.
      await inGroup(tab.group.viewColumn, 'moveEditorToFirstGroup');
    }
  }

  async #moveToFiles({ input, isPreview, group }: vscode.Tab): Promise<void> {
    if (!(input instanceof vscode.TabInputText)) return;
    const viewColumn = await this.#fileColumn((candidate) => candidate === group);
    const shown = await vscode.window.showTextDocument(input.uri, { viewColumn, preview: isPreview });
    // Closing the only tab of the file would hide it from the user.
    if (shown.viewColumn === undefined || shown.viewColumn === group.viewColumn) return;
    // VS Code creates new tab objects when a column is added, so search for the tab again.
    const left = vscode.window.tabGroups.all.find((candidate) => candidate.viewColumn === group.viewColumn);
    const covering = left?.tabs.find(
      (tab) => tab.input instanceof vscode.TabInputText && String(tab.input.uri) === String(input.uri),
    );
    if (covering !== undefined) await vscode.window.tabGroups.close(covering, true);
  }
}

/**
 * Calls `create`. If that adds a column beside a lesson page, or a cluster view that is too narrow, sets the widths of
 * all columns. The user can change them afterwards.
 */
async function addColumn(added: ColumnContent, create: () => Thenable<unknown>): Promise<void> {
  const contents = fromLeftToRight().map(contentOf);
  const before = await columnWidths();
  await create();
  const after = await columnWidths();
  if (before.length !== contents.length || after.length !== before.length + 1) return;
  const areaPx = after.reduce((sum, widthPx) => sum + widthPx, 0);
  const isViewCut = added === 'cluster view' && after.length === 2 && (after[1] ?? 0) < standardPx[added];
  if (areaPx < minAreaPx || !(isViewCut || added === 'lesson' || contents.includes('lesson'))) return;
  const index = { lesson: 0, files: 1, 'cluster view': before.length }[added];
  const columns = contents.map((content, at) => ({ content, widthPx: before[at] ?? 0 }));
  const widths = widthsWithNewColumn(columns, added, index);
  const sum = widths.reduce((total, widthPx) => total + widthPx, 0);
  // Setting the layout would create an empty column in place of one that was closed meanwhile.
  if (vscode.window.tabGroups.all.length !== widths.length) return;
  await setGrid({ orientation: 0, groups: widths.map((px) => ({ size: px / sum })) });
}

/**
 * A lesson has its terminal below the cluster view, so `addColumn` sets no widths. VS Code then only halves the lesson
 * page.
 */
async function widenFileColumn(workspaceState: vscode.Memento): Promise<void> {
  let layout = await readGrid();
  const shape = layout.groups.map(({ groups }) => (groups === undefined ? 'single' : 'stack')).join(' ');
  if (layout.orientation !== 0 || shape !== 'single single stack') return;
  const beforePx = totalPx(layout.groups);
  if (beforePx < minBesideStackPx) {
    await vscode.commands.executeCommand('workbench.action.closeSidebar');
    layout = await readGrid();
    if (totalPx(layout.groups) > beforePx) noteClosedPart(workspaceState, 'closeSidebar');
  }
  const widths = widthsBesideStack(totalPx(layout.groups));
  const groups = layout.groups.map((group, index) => ({ ...group, size: widths[index] ?? 0 }));
  await setGrid({ orientation: 0, groups });
}

/** Returns the widths in pixels, from left to right. Empty if the user has arranged editors in rows. */
async function columnWidths(): Promise<readonly number[]> {
  const { orientation, groups } = await readGrid();
  const hasRows = groups.length > 1 && (orientation !== 0 || groups.some((group) => group.groups !== undefined));
  return hasRows ? [] : groups.map(({ size }) => size);
}

function contentOf({ tabs }: vscode.TabGroup): ColumnContent {
  if (tabs.some(isClusterView)) return 'cluster view';
  return tabs.some(isLessonPage) ? 'lesson' : 'files';
}

function untilClusterViewIsOpen(): Promise<void> {
  if (isClusterViewOpen()) return Promise.resolve();
  return new Promise((resolve) => {
    const subscription = vscode.window.tabGroups.onDidChangeTabs(() => {
      if (!isClusterViewOpen()) return;
      subscription.dispose();
      resolve();
    });
  });
}

function isBesideFiles(tab: vscode.Tab): boolean {
  return isClusterView(tab) || isRehearsalPage(tab);
}

/** A group that the user shares between terminals and files is left alone. */
function coversLessonTerminal({ input, group: { tabs } }: vscode.Tab): boolean {
  const hasLesson = fromLeftToRight()[0]?.tabs.some(isLessonPage) === true;
  return (
    hasLesson &&
    input instanceof vscode.TabInputText &&
    tabs.length > 1 &&
    tabs.filter(isTerminal).length === tabs.length - 1
  );
}

function isClusterViewOpen(): boolean {
  return vscode.window.tabGroups.all.some((group) => group.tabs.some(isClusterView));
}

/** Whether the tab shows a manifest or another document of a lesson. The lesson page may cover other files. */
function isManifest({ input }: vscode.Tab): boolean {
  const uri =
    input instanceof vscode.TabInputText
      ? input.uri
      : input instanceof vscode.TabInputTextDiff
        ? input.modified
        : undefined;
  return uri !== undefined && (/\.ya?ml$/.test(uri.path) || ownSchemes.has(uri.scheme));
}
