// Arranges the window for a lesson: the page at the left, beside it the file and the cluster view, and the terminal below these two.
// An exam has only its page and a large terminal. Afterwards it brings the user's own layout back.
import { vscode } from '../vscode.ts';
import { host } from '#host';
import { globalStorage } from '../host/places.ts';
import { isTerminalLost } from '../lab/returning-terminal.ts';
import { closedParts, type Closer, forgetClosedParts, noteClosedPart, reopeners } from '../layout/closed-parts.ts';
import { standardPx } from '../layout/column-widths.ts';
import { isClusterView, isLessonPage, isTerminal } from '../layout/editor-columns.ts';
import { isInside, projectFolders } from './folder-paths.ts';
import type { PagePanel } from './page-panel.ts';
import type { CourseServices } from './services.ts';
import { type LayoutKind, terminalHeightPx } from '../layout/terminal-height.ts';
import { earlierIfSameTabs, readUserLayout, restoreUserLayout, type UserLayout } from './user-layout.ts';
import { type EditorLayout, inGroup, readLayout, setColumnLayout, workbench } from '../layout/editor-groups.ts';

/** The page has a layout of its own. */
export type Layout = Pick<LessonLayout, keyof LessonLayout>;
export type CreateLayout = (services: CourseServices, page: LessonPanel) => Layout;
export type LessonPanel = Pick<PagePanel<never, never>, 'isOpen' | 'hasCoveredTab' | 'viewColumn' | 'reveal'>;

interface Area {
  readonly widthPx: number;
  readonly heightPx: number;
}

const twoColumnsPx = standardPx.lesson + standardPx['cluster view'];
/** VS Code enlarges a group of 220 pixels to the whole window when it gets the focus. */
const minGroupPx = 230;
const minGroupHeightPx = 100;
/** A file needs less than its standard width beside a lesson. */
const threeColumnsPx = twoColumnsPx + minGroupPx;
/** The side bar closes unless a file gets this much room, because its lines would be cut off. */
const readableColumnsPx = twoColumnsPx + 350;
/** The tables of kubectl need about 85 columns. */
const drillColumnsPx = standardPx.lesson + 688;
/** The tab, the greeting and the prompt. */
const EMPTY_TERMINAL_PX = 110;
const terminalTimeoutMs = 5000;
/** The terminal of an exam gets about 110 columns before the page grows or a side bar stays. */
const examPx = { page: 420, widePage: 560, terminal: 900 };

/** A reload must not forget the layout before a lesson or an exam. */
const beforeKey = 'kubelab.layoutBeforeLesson';

export class LessonLayout implements vscode.Disposable {
  readonly #services: CourseServices;
  readonly #page: LessonPanel;
  /** That of the last lesson's terminal. */
  #folder: vscode.Uri | undefined;
  #kind: LayoutKind = 'lesson';
  /** The width of the page when it was last seen directly beside the cluster view and the terminal. */
  #pagePx: number | undefined;
  #hadThirdColumn = false;
  /** The column of the page takes its width from all others. */
  #beforePage: UserLayout | undefined;
  /** The height that an empty terminal gets back at its first use. */
  #terminalPx: number | undefined;
  readonly #subscription: vscode.Disposable;

  constructor(services: CourseServices, page: LessonPanel) {
    this.#services = services;
    this.#page = page;
    this.#subscription = vscode.Disposable.from(
      vscode.window.tabGroups.onDidChangeTabGroups(() => void this.#keepWidths()),
      services.terminals.onFirstUse(() => void this.#fitTerminal()),
    );
  }

  dispose(): void {
    this.#subscription.dispose();
  }

  /**
   * `folder`: that of the learner's files. `file`: the first one that the lesson opens. The columns are made while the cluster starts,
   * and the file and the terminal follow when `started` has resolved.
   */
  async arrange(folder: string, file: string | undefined, kind: LayoutKind, started: Promise<unknown>): Promise<void> {
    const { clusterView, columns, terminals, extension } = this.#services;
    await columns.whileArranging(async () => {
      // The page first explains VS Code's question about trust, and has a button for the terminal.
      const hasTerminal = !terminals.needsTrust;
      const isArranged = hasTerminal && shape() === lessonShape(file !== undefined);
      const isSameKind = kind === this.#kind;
      this.#kind = kind;
      this.#hadThirdColumn = false;
      const groups = isArranged ? undefined : await this.#clearGroups();
      const area = await this.#makeRoom(file !== undefined ? readableColumnsPx : kind === 'drill' ? drillColumnsPx : twoColumnsPx);
      const hasFileColumn = file !== undefined && (isArranged || area.widthPx >= threeColumnsPx);
      if (groups === 'page cluster' && hasFileColumn) await inGroup(1, 'newGroupRight');
      if (groups === 'page file cluster' && !hasFileColumn) await this.#joinColumns();
      // Keep the widths that the user has chosen, unless they hide a group.
      if (!isArranged || !isSameKind || (await hasCollapsedGroup())) await setColumns(area, hasFileColumn, kind, { hasTerminal });
      clusterView.show(true, hasFileColumn ? 3 : 2);
      await started;
      // An editor that loses the focus at once never asks for its CodeLenses, so the file must not get it.
      const options = { viewColumn: hasFileColumn ? 2 : 1, preview: false, preserveFocus: true };
      if (file !== undefined) await vscode.window.showTextDocument(host.uriOf(file), options);
      const earlier = isArranged && String(this.#folder) !== String(host.uriOf(folder)) ? this.#folder : undefined;
      const opened = earlier && untilTerminalTab();
      this.#folder = host.uriOf(folder);
      await this.#fitTerminal();
      if (hasTerminal) await terminals.open({ folder: this.#folder, viewColumn: hasFileColumn ? 4 : 3, preserveFocus: true });
      // VS Code would remove the group of the earlier terminal if it had no other tab yet.
      await opened;
      if (earlier !== undefined) terminals.close(earlier);
      this.#page.reveal(vscode.ViewColumn.One);
      await closeOtherTabs(extension, folder);
    });
    await this.#keepWidths();
  }

  /** Closes what the lesson has opened, and brings back the user's editor groups and bars. A window that the user has rearranged stays. */
  async restore(): Promise<void> {
    const folder = this.#folder;
    // The learner may have closed the terminal or the view.
    await this.#restore(() => /cluster|terminal/.test(shape()));
    // The lesson's terminal must not continue in the user's cluster.
    if (folder !== undefined) this.#services.terminals.close(folder);
  }

  /** `folder`: the one by which the terminals know that of the exam. The terminal gets the keyboard. */
  async arrangeExam(folder: vscode.Uri, revealPage: () => void): Promise<void> {
    const { columns, terminals } = this.#services;
    await columns.whileArranging(async () => {
      if (!terminals.has(folder)) {
        if (!hasLessonGroups()) this.#before ??= await readUserLayout();
        await this.#joinColumns();
        this.#folder = undefined;
        await this.#close('closePanel');
      } else if (shape() !== 'terminal') return revealPage();
      // The candidate has closed the page, and its column has gone with it.
      else await inGroup(1, 'newGroupLeft');
      const { widthPx } = await this.#makeRoom(examPx.page + examPx.terminal);
      const pagePx = Math.min(Math.max(examPx.page, (widthPx - examPx.terminal) / 2), examPx.widePage, widthPx * 0.42);
      const groups = [{ size: Math.round(pagePx) }, { size: widthPx - Math.round(pagePx) }];
      await setColumnLayout(groups);
      revealPage();
      await terminals.open({ folder, viewColumn: 2, editor: 'terminal' });
    });
  }

  async restoreAfterExam(): Promise<void> {
    // An exam whose time ran out while the window was closed has arranged nothing.
    if (closedParts(this.#services.extension.workspaceState).length > 0) this.#before ??= await readUserLayout();
    await this.#restore(() => true);
  }

  /** What the window had before the first of the lessons that follow each other. */
  get #before(): UserLayout | undefined {
    return this.#services.extension.workspaceState.get(beforeKey);
  }

  set #before(layout: UserLayout | undefined) {
    void this.#services.extension.workspaceState.update(beforeKey, layout);
  }

  async #restore(isArranged: () => boolean): Promise<void> {
    const { clusterView, columns, extension } = this.#services;
    const before = this.#before;
    // VS Code would start a real shell in an empty panel. The user's terminal opens the panel when it returns.
    const closed = closedParts(extension.workspaceState).filter(
      (closer) => closer !== 'closePanel' || !isTerminalLost(extension.workspaceState),
    );
    this.#before = undefined;
    forgetClosedParts(extension.workspaceState);
    if (before === undefined || !isArranged()) return;
    await columns.whileArranging(async () => {
      await closeOtherTabs(extension, undefined);
      await this.#joinColumns();
      this.#folder = undefined;
      for (const closer of closed) await workbench(reopeners[closer]);
      await restoreUserLayout(before, (column) => clusterView.show(true, column));
      await workbench('focusFirstEditorGroup');
    });
  }

  /** Shows the page. If the learner has closed it during a lesson, it gets its place back. */
  async revealPage(): Promise<void> {
    if (this.#page.isOpen) return this.#page.reveal();
    const before = `page ${shape()}`;
    const hasFileColumn = before === lessonShape(true);
    const isMissing = hasFileColumn || before === lessonShape(false);
    this.#beforePage = await readUserLayout();
    this.#page.reveal(await this.#services.columns.forLesson());
    if (isMissing) await setColumns(await editorArea(), hasFileColumn, this.#kind);
  }

  /** Where the file would cover the lesson page, it opens only if the learner asks for it. */
  async openFile(
    file: string,
    { preserveFocus, line }: { readonly preserveFocus: boolean; readonly line?: number | undefined },
  ): Promise<void> {
    const viewColumn = await this.#services.columns.forFiles();
    if (preserveFocus && viewColumn === this.#page.viewColumn) return;
    const cursor = line !== undefined && { selection: new vscode.Range(line - 1, 0, line - 1, 0) };
    await vscode.window.showTextDocument(host.uriOf(file), { viewColumn, preserveFocus, preview: false, ...cursor });
  }

  async compare(copy: string | undefined, file: string): Promise<void> {
    if (copy === undefined) return;
    if (!(await host.files.exists(file))) return this.openFile(copy, { preserveFocus: false });
    const options = { viewColumn: await this.#services.columns.forFiles() };
    const title = `${host.path.basename(file)}: yours ↔ now`;
    await vscode.commands.executeCommand('vscode.diff', host.uriOf(copy), host.uriOf(file), title, options);
  }

  /** A missing terminal gets its place below the cluster view. In a window that the user has rearranged, it opens in the panel. */
  async openTerminal(folder: string, { preserveFocus }: { readonly preserveFocus: boolean }): Promise<void> {
    const { columns, terminals } = this.#services;
    const place = { folder: host.uriOf(folder), preserveFocus };
    this.#folder ??= place.folder;
    // A reload ends the terminal, and leaves its group empty.
    const empty = vscode.window.tabGroups.all.find(({ tabs, viewColumn }, _, all) => tabs.length === 0 && viewColumn === all.length);
    if (empty !== undefined && !terminals.has(place.folder)) return terminals.open({ ...place, viewColumn: empty.viewColumn });
    const wanted = `${shape()} terminal`;
    const hasFileColumn = wanted === lessonShape(true);
    if (terminals.has(place.folder) || !(hasFileColumn || wanted === lessonShape(false))) return terminals.open(place);
    await columns.whileArranging(async () => {
      // VS Code reports the height only once the groups are stacked.
      for (let pass = 0; pass < 2; pass++) await setColumns(await editorArea(), hasFileColumn, this.#kind);
      await terminals.open({ ...place, viewColumn: hasFileColumn ? 4 : 3 });
    });
  }

  async run(folder: string, script: string): Promise<void> {
    const { terminals } = this.#services;
    if (!terminals.has(host.uriOf(folder))) await this.openTerminal(folder, { preserveFocus: true });
    terminals.run(script, { folder: host.uriOf(folder), preserveFocus: true });
  }

  /** A new cluster view takes long to load, so one that is alone in the last column stays. Returns the groups that have stayed. */
  async #clearGroups(): Promise<string | undefined> {
    if (!hasLessonGroups()) this.#before ??= earlierIfSameTabs(this.#beforePage, await readUserLayout());
    const groups = shape();
    const isAlone = vscode.window.tabGroups.all.some(({ tabs }) => tabs.length === 1 && tabs.every(isClusterView));
    const isKept = isAlone && this.#folder === undefined && /^page (?:file )?cluster$/.test(groups);
    if (isKept) {
      // With the terminal's group, VS Code also reports the height of the editor area.
      const above = groups === 'page cluster' ? {} : { groups: [{}, {}] };
      const layout = { orientation: 0, groups: [{ size: 0.3 }, { size: 0.7, groups: [above, {}] }] };
      await Promise.all([vscode.commands.executeCommand('vscode.setEditorLayout', layout), workbench('focusFirstEditorGroup')]);
    } else await this.#joinColumns();
    await this.#close('closePanel');
    return isKept ? groups : undefined;
  }

  async #joinColumns(): Promise<void> {
    // VS Code removes a column when its last tab moves away, so these two open anew.
    this.#services.clusterView.close();
    if (this.#folder !== undefined) this.#services.terminals.close(this.#folder);
    await inGroup(1, 'editorLayoutSingle', 'unlockEditorGroup');
  }

  /** Closes side bars until the editor area has this width. */
  async #makeRoom(neededPx: number): Promise<Area> {
    let area = await editorArea();
    for (const closer of ['closeAuxiliaryBar', 'closeSidebar'] as const) {
      if (area.widthPx < neededPx) area = await this.#close(closer, area);
    }
    return area;
  }

  /** VS Code does not say which bars are open. A bar was open if the editor area grows when it closes. */
  async #close(closer: Closer, known?: Area): Promise<Area> {
    const before = known ?? (await editorArea());
    await workbench(closer);
    const area = await editorArea();
    if (area.widthPx > before.widthPx || area.heightPx > before.heightPx) noteClosedPart(this.#services.extension.workspaceState, closer);
    return area;
  }

  /** An empty terminal gives its room to the picture. A drill is solved in the terminal, so there it keeps its height. */
  async #fitTerminal(): Promise<void> {
    if (this.#folder === undefined || this.#kind === 'drill') return;
    const folder = this.#folder;
    const { orientation, groups } = await readLayout();
    const stack = groups.at(-1);
    const [above, terminal, other] = (stack?.groups ?? []) as EditorLayout['groups'];
    if (orientation !== 0 || above === undefined || terminal === undefined || other !== undefined) return;
    const isEmpty = !this.#services.terminals.isUsed(folder);
    const isLow = terminal.size < 1.5 * EMPTY_TERMINAL_PX;
    if (isEmpty === isLow) return;
    if (isEmpty) this.#terminalPx = terminal.size;
    const heightPx = above.size + terminal.size;
    const usedPx = Math.min(this.#terminalPx ?? terminalHeightPx(heightPx, this.#kind), heightPx - minGroupPx);
    const size = isEmpty ? EMPTY_TERMINAL_PX : usedPx;
    await setColumnLayout([...groups.slice(0, -1), { ...stack, groups: [{ ...above, size: heightPx - size }, { size }] }]);
  }

  /** When a column between the page and the terminal closes, VS Code gives its width to the page. The terminal needs it. */
  async #keepWidths(): Promise<void> {
    if (this.#folder === undefined) return;
    const { orientation, groups } = await readLayout();
    const [page, stack] = groups;
    const hadThirdColumn = this.#hadThirdColumn;
    const isLesson = orientation === 0 && this.#page.isOpen && groups.at(-1)?.groups !== undefined;
    this.#hadThirdColumn = isLesson && groups.length === 3;
    if (!isLesson || groups.length !== 2 || page === undefined || stack === undefined) return;
    if (!hadThirdColumn || this.#pagePx === undefined) return void (this.#pagePx = page.size);
    const restPx = page.size + stack.size - this.#pagePx;
    await vscode.commands.executeCommand('vscode.setEditorLayout', {
      orientation,
      groups: [{ size: this.#pagePx }, { ...stack, size: restPx }],
    });
  }
}

/** VS Code reports the size of each group only in the direction of its parent. */
async function editorArea(): Promise<Area> {
  const sum = (groups: readonly unknown[] = []): number => groups.reduce<number>((px, group) => px + (group as { size: number }).size, 0);
  const { orientation, groups } = await readLayout();
  const along = sum(groups);
  let across = sum(groups.find((group) => group.groups !== undefined)?.groups);
  if (groups.length === 1 && across === 0) {
    await vscode.commands.executeCommand('vscode.setEditorLayout', { orientation: 1 - orientation, groups: [{}] });
    across = sum((await readLayout()).groups);
  }
  // A row or column of groups says nothing about the other direction.
  across ||= readableColumnsPx;
  return orientation === 0 ? { widthPx: along, heightPx: across } : { widthPx: across, heightPx: along };
}

/** A double click on a tab shrinks all other groups to their least size, and they stay so after the tab is closed. */
async function hasCollapsedGroup(): Promise<boolean> {
  const isCollapsed = (groups: readonly unknown[], isRow: boolean): boolean =>
    (groups as EditorLayout['groups']).some(
      ({ size, groups: inner = [] }) => size < (isRow ? minGroupPx : minGroupHeightPx) || isCollapsed(inner, !isRow),
    );
  const { orientation, groups } = await readLayout();
  return isCollapsed(groups, orientation === 0);
}

/** The sizes are in pixels, because VS Code does not always scale those of nested groups. */
async function setColumns(
  { widthPx, heightPx }: Area,
  hasFileColumn: boolean,
  kind: LayoutKind,
  { hasTerminal = true } = {},
): Promise<void> {
  const sparePx = Math.max(0, widthPx - (hasFileColumn ? readableColumnsPx : twoColumnsPx + 74));
  const pagePx = Math.round(standardPx.lesson + Math.min(sparePx / 3, 150));
  const restPx = widthPx - pagePx;
  const clusterPx = Math.min(Math.round(standardPx['cluster view'] + sparePx / 3), restPx - minGroupPx);
  const terminalPx = terminalHeightPx(heightPx, kind);
  const beside = hasFileColumn ? { groups: [{ size: restPx - clusterPx }, { size: clusterPx }] } : {};
  const right = { size: restPx, groups: [{ size: heightPx - terminalPx, ...beside }, { size: terminalPx }] };
  const rest = hasTerminal ? [right] : (beside.groups ?? [{ size: restPx }]);
  await vscode.commands.executeCommand('vscode.setEditorLayout', { orientation: 0, groups: [{ size: pagePx }, ...rest] });
}

function untilTerminalTab(): Promise<void> {
  return new Promise((resolve) => {
    const end = (): void => {
      subscription.dispose();
      clearTimeout(timer);
      resolve();
    };
    const subscription = vscode.window.tabGroups.onDidChangeTabs(({ opened }) => opened.some(isTerminal) && end());
    const timer = setTimeout(end, terminalTimeoutMs);
  });
}

function lessonShape(hasFileColumn: boolean): string {
  return hasFileColumn ? 'page file cluster terminal' : 'page cluster terminal';
}

function hasLessonGroups(): boolean {
  return shape().endsWith('cluster terminal');
}

/** What each editor group holds, in the order of their columns. */
function shape(): string {
  const groups = [...vscode.window.tabGroups.all].sort((a, b) => a.viewColumn - b.viewColumn);
  const contentOf = ({ tabs }: vscode.TabGroup): string =>
    tabs.some(isLessonPage) ? 'page' : tabs.some(isClusterView) ? 'cluster' : tabs.some(isTerminal) ? 'terminal' : 'file';
  return groups.map(contentOf).join(' ');
}

/** Closes the saved files of earlier lessons, those that a reset has removed, and Get Started, whose tab has no type. */
async function closeOtherTabs(extension: vscode.ExtensionContext, folder: string | undefined): Promise<void> {
  // If the learner has opened their project as the workspace, its tabs are their own.
  const projects = projectFolders(extension).filter((each) => vscode.workspace.getWorkspaceFolder(host.uriOf(each)) === undefined);
  const isOurs = (file: string): boolean => file !== '' && [globalStorage(extension), ...projects].some((each) => isInside(each, file));
  const isOther = async ({ input, isDirty, label }: vscode.Tab): Promise<boolean> => {
    if (input === undefined) return folder !== undefined && /^Welcome$|Learning Lab for Kubernetes/.test(label);
    const file =
      input instanceof vscode.TabInputText
        ? host.pathOf(input.uri)
        : input instanceof vscode.TabInputTextDiff
          ? host.pathOf(input.original)
          : '';
    return !isDirty && isOurs(file) && !(folder !== undefined && isInside(folder, file) && (await host.files.exists(file)));
  };
  const openTabs = (): readonly vscode.Tab[] => vscode.window.tabGroups.all.flatMap(({ tabs }) => tabs);
  const others = await Promise.all(openTabs().map(async (tab) => (await isOther(tab)) && tab));
  await vscode.window.tabGroups.close(
    openTabs().filter((tab) => others.includes(tab)),
    true,
  );
}
