// Arranges VS Code's editor groups for the tour, lessons, exams and Home, and brings the user's own layout back
// afterwards.
import { host } from '#host';
import { globalStorage } from '../host/places.ts';
import type { Terminals } from '../terminal/terminals.ts';
import type { ClusterView } from '../cluster-panel/cluster-view.ts';
import { vscode } from '../vscode.ts';
import { closeBar, closeSideBars, measureArea, reopenBars, SIDE_BARS } from './editor-area.ts';
import type { Columns } from './editor-columns.ts';
import { fromLeftToRight, type Grid, inGroup, readGrid, setGrid, widthsOf, workbench } from './editor-groups.ts';
import type { GuidingPage, Layout, Scene } from './layout.ts';
import { hasMaximisedGroup, maximise, unmaximise, usualGrid } from './maximised-group.ts';
import { NotesRoom } from './notes-room.ts';
import {
  closeSurplusTabs,
  type IsLeftover,
  leftovers,
  readTabs,
  readUserGroups,
  removeGroup,
  showFile,
  untilTerminalTab,
} from './open-tabs.ts';
import { PictureRoom } from './picture-room.ts';
import { endsWithTerminal, type Groups, isOnly, plan, stagesOf, type Step, type WantedTab } from './plan.ts';
import {
  type Area,
  type Contents,
  hasCollapsedGroup,
  neededWidthPx,
  sceneGrid,
  sceneGroups,
  sharesPictureColumn,
  type TerminalSize,
  withTerminal,
} from './scene-grid.ts';
import { isTerminal, isTourPage } from './tab-kinds.ts';
import { type LayoutKind, terminalHeightPx } from './terminal-height.ts';
import { beforeTour, earlierIfSameTabs, returningLayout, type UserLayout } from './user-layout.ts';

interface Services {
  readonly extension: vscode.ExtensionContext;
  readonly clusterView: ClusterView;
  readonly columns: Columns;
  readonly terminals: Terminals;
}

/** The layout to reach. Without a scene, it is the user's own. */
interface Target {
  readonly groups: Groups<WantedTab>;
  readonly grid: Grid;
  readonly isLeftover: IsLeftover;
  readonly resizes: boolean;
  readonly scene?: Scene;
}

/** A reload must not forget the user's layout. */
const SAVED_KEY = 'kubelab.layoutBeforeLesson';

export class EditorLayout implements Layout {
  readonly #services: Services;
  readonly #pictureRoom: PictureRoom;
  readonly #notesRoom: NotesRoom;
  readonly #subscription: vscode.Disposable;
  /** Two changes at the same time would both plan with the same old tabs. */
  #changing: Promise<unknown> = Promise.resolve();
  /** What the last scene shows. */
  #contents: Contents | undefined;
  /** The folder of the terminal that has a group in the layout. */
  #terminal: vscode.Uri | undefined;
  /** It counts only in a milestone. */
  #isTerminalFolded = true;
  /** The height that a low or folded terminal gets back. */
  #terminalPx: number | undefined;
  /** The width of the page when it was last seen directly beside the cluster view and the terminal. */
  #pagePx: number | undefined;
  #hadThirdColumn = false;
  /** The column for the page of a lesson that hasn't started takes its width from all others. */
  #beforePage: UserLayout | undefined;

  constructor(services: Services) {
    this.#services = services;
    this.#pictureRoom = new PictureRoom(services);
    this.#notesRoom = new NotesRoom(services.extension.workspaceState);
    this.#subscription = vscode.Disposable.from(
      vscode.window.tabGroups.onDidChangeTabGroups(() => void this.#keepWidths()),
      vscode.window.tabGroups.onDidChangeTabGroups(() => this.#unfoldAtFocus()),
      services.terminals.onFirstUse(() => void this.#fitTerminal()),
    );
  }

  dispose(): void {
    this.#subscription.dispose();
  }

  show(scene: Scene): Promise<void> {
    return this.#inTurn(async () => {
      // An exam's terminal must never close, wherever the candidate has moved it.
      if (
        scene.place === 'exam' &&
        this.#services.terminals.has(scene.folder) &&
        !isOnly(readTabs().flat(), 'terminal')
      )
        return scene.page.reveal(vscode.ViewColumn.One);
      const contents = await this.#contentsOf(scene);
      const { file, kind } = contents;
      const isNewKind = kind !== this.#contents?.kind || contents.isFileWide !== this.#contents.isFileWide;
      await this.#saveUserLayout(scene.place === 'tour' ? file : undefined);
      await unmaximise(this.#state);
      await this.#pictureRoom.splitColumns();
      const { area, needsGrid } = await this.#makeRoom(contents, scene);
      const isShared = sharesPictureColumn(contents, area);
      this.#services.columns.sharePictureColumn(isShared);
      const resizes = needsGrid || isNewKind || hasCollapsedGroup(await readGrid());
      const needs = { saved: this.#saved, file, ...(scene.place === 'lesson' && { folder: scene.folder }) };
      const isLeftover = leftovers(this.#services.extension, needs);
      this.#contents = contents;
      this.#hadThirdColumn = false;
      const isUsed = (): boolean => scene.place === 'lesson' && this.#services.terminals.isUsed(scene.folder);
      const wasUsed = isUsed();
      await this.#reach({
        groups: sceneGroups(contents, area),
        grid: sceneGrid(contents, area),
        isLeftover,
        resizes,
        scene,
      });
      // The terminal can be ready before the file, and a learner who has begun to type there keeps the keyboard.
      const isTyping = !wasUsed && isUsed();
      // VS Code locks the cluster view's group, and would open the learner's files over the page.
      if (isShared)
        await inGroup(vscode.ViewColumn.Two, 'unlockEditorGroup', ...(isTyping ? ['focusLastEditorGroup'] : []));
      // An exam's terminal has the keyboard.
      if (scene.place !== 'exam' && !isTyping) scene.page.reveal(vscode.ViewColumn.One);
      await this.#keepWidths();
    });
  }

  leave(place: Scene['place']): Promise<void> {
    const recentFiles = this.#services.columns.recentFiles();
    return this.#inTurn(async () => {
      const saved = this.#saved;
      if (saved !== undefined && (saved.tourSample !== undefined) !== (place === 'tour')) return;
      this.#saved = undefined;
      this.#beforePage = undefined;
      this.#contents = undefined;
      if (saved !== undefined) await unmaximise(this.#state);
      await this.#pictureRoom.splitColumns();
      this.#services.columns.sharePictureColumn(false);
      await reopenBars(this.#state);
      const open = readTabs().flat();
      // After Close All Editors, the user wants nothing back.
      if (saved === undefined || (open.length === 0 && place !== 'exam')) return this.#closeTerminal();
      const files = new Set(open.flatMap((tab) => (typeof tab === 'object' ? [tab.file] : [])));
      await this.#reach({
        ...returningLayout(saved, files, recentFiles),
        isLeftover: leftovers(this.#services.extension, { saved }),
        resizes: true,
      });
      await workbench('focusFirstEditorGroup');
    });
  }

  /** If the learner has closed the page during a lesson, it gets its place back. */
  revealPage(page: GuidingPage): Promise<void> {
    return this.#inTurn(async () => {
      await unmaximise(this.#state);
      if (page.isOpen) return page.reveal();
      this.#beforePage = await this.#readUserLayout();
      page.reveal(await this.#services.columns.forLesson());
      await this.#resetSizes(0);
    });
  }

  announceLesson(page: GuidingPage): Promise<void> {
    return this.#inTurn(async () => {
      await this.#saveUserLayout(undefined);
      // A covered cluster view would have to load again.
      if (!page.isOpen && isOnly(readTabs()[0], 'cluster')) await inGroup(1, 'newGroupLeft');
      page.reveal(page.isOpen ? undefined : vscode.ViewColumn.One);
    });
  }

  showExamPage(page: GuidingPage): Promise<void> {
    return this.#inTurn(async () => {
      page.reveal(vscode.ViewColumn.One);
      await maximise(this.#state, vscode.ViewColumn.One);
    });
  }

  maximiseHome(): Promise<void> {
    return this.#inTurn(() => maximise(this.#state, vscode.ViewColumn.One));
  }

  widenHome(widthPx: number): Promise<void> {
    return this.#inTurn(async () => {
      const wasMaximised = await unmaximise(this.#state);
      const grid = await readGrid();
      await closeSideBars(this.#state, (await measureArea()).area, widthPx, SIDE_BARS);
      await setGrid(grid);
      if (wasMaximised) await maximise(this.#state, vscode.ViewColumn.One);
    });
  }

  releaseHome(): Promise<void> {
    return this.#inTurn(async () => {
      await unmaximise(this.#state);
      // During a scene, the bars stay closed until it ends.
      if (this.#saved === undefined && (await reopenBars(this.#state))) await workbench('focusActiveEditorGroup');
    });
  }

  widenFiles(isWide: boolean): Promise<void> {
    return this.#inTurn(async () => {
      if (this.#saved === undefined) await (isWide ? this.#notesRoom.widen() : this.#notesRoom.release());
    });
  }

  async widthOf(column: vscode.ViewColumn): Promise<number | undefined> {
    return widthsOf(await readGrid())[column - 1];
  }

  enlargePicture(isLarge: boolean): void {
    void this.#inTurn(() => (isLarge ? this.#pictureRoom.enlargeFilm() : this.#pictureRoom.shrinkFilm()));
  }

  uncoverFiles(): void {
    void this.#inTurn(() => this.#pictureRoom.uncoverFiles());
  }

  /** A terminal that has the keyboard stays open. */
  foldTerminal(isFolded: boolean): void {
    this.#isTerminalFolded = isFolded && !isInTerminal();
    void this.#inTurn(async () => void (this.#contents?.kind === 'milestone' && (await this.#fitTerminal())));
  }

  async forAppPage(): Promise<vscode.ViewColumn> {
    const contents = this.#contents;
    if (contents?.kind === 'milestone') {
      await this.#inTurn(async () => {
        await unmaximise(this.#state);
        await this.#pictureRoom.joinColumns(contents);
      });
      this.foldTerminal(true);
    }
    return this.#services.columns.forFiles();
  }

  releaseAppPage(): void {
    if (this.#contents?.kind !== 'milestone') return;
    void this.#inTurn(async () => {
      await unmaximise(this.#state);
      await this.#pictureRoom.splitColumns();
      await this.#fitTerminal();
    });
  }

  async belowSample(): Promise<vscode.ViewColumn> {
    await inGroup(vscode.ViewColumn.Two, 'newGroupBelow');
    return vscode.ViewColumn.Two + 1;
  }

  /**
   * A missing terminal gets its place below the cluster view. In a window that the user has rearranged, it opens in the
   * panel.
   */
  async openTerminal(folder: vscode.Uri, { preserveFocus }: { readonly preserveFocus: boolean }): Promise<void> {
    const { columns, terminals } = this.#services;
    this.#terminal ??= folder;
    if (!preserveFocus) this.foldTerminal(false);
    if (terminals.has(folder)) return terminals.open({ folder, preserveFocus });
    await columns.whileArranging(async () => {
      if (fromLeftToRight().at(-1)?.tabs.length !== 0) await this.#resetSizes(1);
      const last = fromLeftToRight().at(-1);
      await terminals.open({ folder, preserveFocus, ...(last?.tabs.length === 0 && { viewColumn: last.viewColumn }) });
    });
  }

  async run(script: string, folder = this.#tourFolder): Promise<void> {
    const { terminals } = this.#services;
    if (!terminals.has(folder)) await this.openTerminal(folder, { preserveFocus: true });
    this.foldTerminal(false);
    terminals.run(script, { folder, preserveFocus: true });
  }

  get #state(): vscode.Memento {
    return this.#services.extension.workspaceState;
  }

  /** The layout before the first of the scenes that follow each other. */
  get #saved(): UserLayout | undefined {
    return this.#state.get(SAVED_KEY);
  }

  set #saved(layout: UserLayout | undefined) {
    void this.#state.update(SAVED_KEY, layout);
  }

  /** The tour has a terminal of its own, so that it can close it without touching the user's. */
  get #tourFolder(): vscode.Uri {
    return host.uriOf(host.path.join(globalStorage(this.#services.extension), 'samples'));
  }

  #inTurn(change: () => Promise<void>): Promise<void> {
    const done = this.#changing.then(change);
    this.#changing = done.catch(() => undefined);
    return done;
  }

  async #contentsOf(scene: Scene): Promise<Contents> {
    const { terminals } = this.#services;
    if (scene.place === 'exam') return { kind: 'exam', file: undefined, terminal: 'full' };
    // Without trust, VS Code asks before it opens a terminal. The page explains that first, and has a button for it.
    const terminal = terminals.needsTrust ? 'none' : 'full';
    if (scene.place === 'lesson') {
      const { kind, file, folder } = scene;
      return {
        kind,
        file: file?.toString(),
        terminal: terminal === 'none' ? terminal : this.#terminalSize(kind, folder),
      };
    }
    const file = String(await scene.sample());
    if (scene.needs !== 'tools')
      return { kind: 'tour', file, terminal: 'none', isFileWide: scene.needs === 'wide-file' };
    await vscode.workspace.fs.createDirectory(this.#tourFolder);
    return { kind: 'lesson', file, terminal };
  }

  /** A new terminal may have the focus for a moment while the window is being arranged, so this waits for its turn. */
  #unfoldAtFocus(): void {
    if (this.#isTerminalFolded) void this.#inTurn(async () => void (isInTerminal() && this.foldTerminal(false)));
  }

  #terminalSize(kind: LayoutKind, folder: vscode.Uri): TerminalSize {
    if (kind === 'milestone') return this.#isTerminalFolded ? 'folded' : 'full';
    // A drill is solved in the terminal, so there it keeps its height.
    return kind === 'drill' || this.#services.terminals.isUsed(folder) ? 'full' : 'low';
  }

  async #readUserLayout(): Promise<UserLayout> {
    return { layout: await usualGrid(this.#state), groups: readUserGroups() };
  }

  async #saveUserLayout(tourSample: string | undefined): Promise<void> {
    const saved = this.#saved;
    // A link that has ended the tour has kept the tour's window, which is the user's own since then.
    const isOutdated = saved?.tourSample !== undefined && !fromLeftToRight().some(({ tabs }) => tabs.some(isTourPage));
    if (saved !== undefined && !isOutdated) return void (this.#saved = { ...saved, tourSample });
    const present = earlierIfSameTabs(this.#beforePage, await this.#readUserLayout());
    this.#saved = tourSample === undefined ? present : beforeTour(present, tourSample);
  }

  /** Closes the panel, and then side bars until the scene fits. */
  async #makeRoom(contents: Contents, scene: Scene): Promise<{ readonly area: Area; readonly needsGrid: boolean }> {
    const hasTree = scene.place === 'tour' && scene.needs === 'tools';
    if (hasTree) await vscode.commands.executeCommand('kubelab.explorer.focus');
    const before = await measureArea();
    // A panel that the learner has opened during a lesson stays for the next one.
    const withoutPanel = endsWithTerminal(readTabs())
      ? before.area
      : await closeBar(this.#state, 'closePanel', before.area);
    const area = await closeSideBars(
      this.#state,
      withoutPanel,
      neededWidthPx(contents),
      hasTree ? ['closeAuxiliaryBar'] : SIDE_BARS,
    );
    return { area, needsGrid: before.needsGrid };
  }

  #reach(target: Target): Promise<void> {
    const { groups, isLeftover, resizes } = target;
    return this.#services.columns.whileArranging(async () => {
      const steps = plan(readTabs(isLeftover), groups, { resizes });
      const takeInOrder = async (some: readonly Step[]): Promise<void> => {
        for (const step of some) await this.#take(step, target, steps);
      };
      const { early, files, terminal } = stagesOf(steps);
      await takeInOrder(early);
      await Promise.all([takeInOrder(files), takeInOrder(terminal)]);
      await closeSurplusTabs(groups, isLeftover);
    });
  }

  async #take(step: Step, { grid, scene }: Target, all: readonly Step[]): Promise<unknown> {
    switch (step.do) {
      case 'closeTerminal':
        // A candidate who has closed the tab gets the same shell back.
        return scene?.place === 'exam' && String(scene.folder) === String(this.#terminal)
          ? undefined
          : this.#closeTerminal();
      case 'join':
        this.#services.clusterView.close();
        return inGroup(1, 'editorLayoutSingle', 'unlockEditorGroup');
      case 'removeGroup':
        return removeGroup(step.column, step.files);
      case 'addGroup':
        return inGroup(step.column, `newGroup${step.side}`);
      case 'setGrid':
        return setGrid(grid);
      case 'show':
        if (step.tab !== 'terminal') return this.#showTab(step.tab, step.column, scene);
        return (
          scene && this.#showTerminal(step.column, scene, { hasNewGrid: all.some((each) => each.do === 'setGrid') })
        );
    }
  }

  async #showTab(tab: Exclude<WantedTab, 'terminal'>, column: number, scene: Scene | undefined): Promise<unknown> {
    if (tab === 'page') return scene?.page.reveal(column);
    if (tab === 'cluster') return this.#services.clusterView.show(true, column);
    if (scene?.place === 'lesson') await scene.started;
    return showFile(tab.file, column);
  }

  async #showTerminal(
    viewColumn: number,
    scene: Scene,
    { hasNewGrid }: { readonly hasNewGrid: boolean },
  ): Promise<void> {
    if (scene.place === 'lesson') await scene.started;
    const { terminals } = this.#services;
    const folder = scene.place === 'tour' ? this.#tourFolder : scene.folder;
    const earlier = String(this.#terminal) === String(folder) ? undefined : this.#terminal;
    const opened = earlier && untilTerminalTab();
    this.#terminal = folder;
    // A new grid has the terminal's height already, and the busy window would be slow to confirm that.
    if (!hasNewGrid) await this.#fitTerminal();
    await terminals.open({
      folder,
      viewColumn,
      ...(scene.place === 'exam' ? { editor: 'terminal' } : { preserveFocus: true }),
    });
    // VS Code would remove the group of the earlier terminal if it had no other tab yet.
    await opened;
    if (earlier !== undefined) terminals.close(earlier);
  }

  /** A lesson's terminal must not continue in the user's cluster. */
  #closeTerminal(): void {
    if (this.#terminal !== undefined) this.#services.terminals.close(this.#terminal);
    this.#terminal = undefined;
  }

  /** Gives the groups of the scene their sizes again, if the window has all of them except the last `missing` ones. */
  async #resetSizes(missing: 0 | 1): Promise<void> {
    const shown = this.#contents;
    if (shown === undefined || shown.kind === 'exam' || shown.kind === 'tour') return;
    // A new page has its tab only after VS Code has answered.
    await readGrid();
    const open = readTabs();
    const leading = open.length - 2 + missing;
    const hasEnd = open[leading]?.includes('cluster') === true && (missing === 1 || endsWithTerminal(open));
    if (!hasEnd || leading > 2 || open[0]?.includes('page') !== true) return;
    const { area } = await measureArea();
    await setGrid(
      sceneGrid(
        { ...shown, terminal: shown.kind === 'milestone' && this.#isTerminalFolded ? 'folded' : 'full' },
        area,
        leading === 2,
      ),
    );
  }

  /** An empty or folded terminal gives its room to the areas above it. */
  async #fitTerminal(): Promise<void> {
    const [folder, contents] = [this.#terminal, this.#contents];
    if (folder === undefined || contents?.kind === 'exam' || contents?.kind === 'tour') return;
    const kind = contents?.kind ?? 'lesson';
    // A new grid would end the film's large picture.
    if (await hasMaximisedGroup(this.#state)) return;
    const grid = await readGrid();
    const terminal = kind === 'milestone' || contents?.terminal === 'low' ? this.#terminalSize(kind, folder) : 'full';
    const fitting = withTerminal(grid, terminal, (heightPx) => this.#terminalPx ?? terminalHeightPx(heightPx, kind));
    if (fitting === undefined) return;
    if (terminal !== 'full') this.#terminalPx = grid.groups.at(-1)?.groups?.at(-1)?.size;
    await setGrid(fitting);
  }

  /**
   * When a column between the page and the terminal closes, VS Code gives its width to the page. The terminal needs it.
   */
  async #keepWidths(): Promise<void> {
    if (this.#terminal === undefined) return;
    const { orientation, groups } = await readGrid();
    const [page, stack] = groups;
    const hadThirdColumn = this.#hadThirdColumn;
    const isLesson =
      orientation === 0 && readTabs()[0]?.includes('page') === true && groups.at(-1)?.groups !== undefined;
    this.#hadThirdColumn = isLesson && groups.length === 3;
    if (!isLesson || groups.length !== 2 || page === undefined || stack === undefined) return;
    if (!hadThirdColumn || this.#pagePx === undefined) return void (this.#pagePx = page.size);
    await setGrid({
      orientation,
      groups: [{ size: this.#pagePx }, { ...stack, size: page.size + stack.size - this.#pagePx }],
    });
  }
}

function isInTerminal(): boolean {
  const { activeTab } = vscode.window.tabGroups.activeTabGroup;
  return activeTab !== undefined && isTerminal(activeTab);
}
