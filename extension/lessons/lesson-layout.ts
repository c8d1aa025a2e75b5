// Arranges the window for a lesson: the page at the left, beside it the file and the cluster view, and the terminal below these two.
import { existsSync } from 'node:fs';
import * as path from 'node:path';
import { vscode } from '../vscode.ts';
import { standardPx } from '../views/column-widths.ts';
import { type EditorLayout, isClusterView, isLessonPage, isTerminal } from '../views/editor-columns.ts';
import { isInside } from './folder-files.ts';
import type { PagePanel } from './page-panel.ts';
import type { CourseServices } from './services.ts';

/** A file needs less than its standard width beside a lesson. */
const threeColumnsPx = standardPx.lesson + 250 + standardPx['cluster view'];
const terminalShare = 0.32;
const terminalTimeoutMs = 5000;

export class LessonLayout {
  readonly #services: CourseServices;
  readonly #page: PagePanel;
  /** The groups of the last lesson, with their sizes. */
  #folder: vscode.Uri | undefined;
  #last: { readonly shape: string; readonly layout: object } | undefined;

  constructor(services: CourseServices, page: PagePanel) {
    this.#services = services;
    this.#page = page;
  }

  /** `folder`: that of the learner's files. `file`: the first one that the lesson opens. */
  async arrange(folder: string, file: string | undefined): Promise<void> {
    const { clusterView, columns, terminals, extension } = this.#services;
    await columns.whileArranging(async () => {
      // Keep the widths that the user has chosen.
      const isArranged = shape() === lessonShape(file !== undefined);
      const hasFileColumn = isArranged ? file !== undefined : await this.#createColumns(file !== undefined);
      // An editor that loses the focus at once never asks for its CodeLenses, so the file must not get it.
      const options = { viewColumn: hasFileColumn ? 2 : 1, preview: false, preserveFocus: true };
      if (file !== undefined) await vscode.window.showTextDocument(vscode.Uri.file(file), options);
      clusterView.show(true, hasFileColumn ? 3 : 2);
      const earlier = isArranged && this.#folder?.fsPath !== vscode.Uri.file(folder).fsPath ? this.#folder : undefined;
      const opened = earlier && untilTerminalTab();
      this.#folder = vscode.Uri.file(folder);
      await terminals.open({ folder: this.#folder, viewColumn: hasFileColumn ? 4 : 3, preserveFocus: true });
      // VS Code would remove the group of the earlier terminal if it had no other tab yet.
      await opened;
      if (earlier !== undefined) terminals.close(earlier);
      this.#page.reveal(vscode.ViewColumn.One);
      await closeOtherTabs(extension.globalStorageUri.fsPath, folder);
    });
  }

  /** Shows the page. If the learner has closed it during a lesson, it gets its place back. */
  async revealPage(): Promise<void> {
    if (this.#page.isOpen) return this.#page.reveal();
    const isMissing = `page ${shape()}` === this.#last?.shape;
    this.#page.reveal(await this.#services.columns.forLesson());
    const hasAllGroups = vscode.window.tabGroups.all.length === this.#last?.shape.split(' ').length;
    if (isMissing && hasAllGroups) await vscode.commands.executeCommand('vscode.setEditorLayout', this.#last?.layout);
  }

  /** Where the file would cover the lesson page, it opens only if the learner asks for it. */
  async openFile(file: string, { preserveFocus }: { readonly preserveFocus: boolean }): Promise<void> {
    const viewColumn = await this.#services.columns.forFiles();
    if (preserveFocus && viewColumn === this.#page.viewColumn) return;
    await vscode.window.showTextDocument(vscode.Uri.file(file), { viewColumn, preserveFocus, preview: false });
  }

  async compare(copy: string | undefined, file: string): Promise<void> {
    if (copy === undefined) return;
    if (!existsSync(file)) return this.openFile(copy, { preserveFocus: false });
    const options = { viewColumn: await this.#services.columns.forFiles() };
    const title = `${path.basename(file)}: yours ↔ now`;
    await vscode.commands.executeCommand('vscode.diff', vscode.Uri.file(copy), vscode.Uri.file(file), title, options);
  }

  run(folder: string, script: string): void {
    // If the learner has closed the terminal, it returns in the panel and covers nothing.
    this.#services.terminals.run(script, { folder: vscode.Uri.file(folder), preserveFocus: true });
  }

  /** Returns whether files have a column of their own. */
  async #createColumns(hasFile: boolean): Promise<boolean> {
    const run = (command: string, ...args: unknown[]): Thenable<unknown> => vscode.commands.executeCommand(command, ...args);
    // VS Code removes a column when its last tab moves away, so these two open anew.
    this.#services.clusterView.close();
    if (this.#folder !== undefined) this.#services.terminals.close(this.#folder);
    await run('workbench.action.focusFirstEditorGroup');
    await run('workbench.action.editorLayoutSingle');
    await run('workbench.action.unlockEditorGroup');
    await run('workbench.action.closePanel');
    let widthPx = await areaWidthPx();
    const neededPx = hasFile ? threeColumnsPx : standardPx.lesson + standardPx['cluster view'];
    if (widthPx < neededPx) {
      await run('workbench.action.closeAuxiliaryBar');
      if ((await areaWidthPx()) < neededPx) await run('workbench.action.closeSidebar');
      widthPx = await areaWidthPx();
    }
    const hasFileColumn = hasFile && widthPx >= threeColumnsPx;
    const sparePx = Math.max(0, widthPx - standardPx.lesson - standardPx['cluster view'] - (hasFileColumn ? standardPx.files : 140));
    const pagePx = standardPx.lesson + Math.min(sparePx / 3, 150);
    const restPx = widthPx - pagePx;
    const clusterPx = standardPx['cluster view'] + sparePx / 3;
    const beside = hasFileColumn ? { groups: [{ size: 1 - clusterPx / restPx }, { size: clusterPx / restPx }] } : {};
    const right = { size: restPx / widthPx, groups: [{ size: 1 - terminalShare, ...beside }, { size: terminalShare }] };
    this.#last = { shape: lessonShape(hasFileColumn), layout: { orientation: 0, groups: [{ size: pagePx / widthPx }, right] } };
    await run('vscode.setEditorLayout', this.#last.layout);
    return hasFileColumn;
  }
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

/** What each editor group holds, in the order of their columns. */
function shape(): string {
  const groups = [...vscode.window.tabGroups.all].sort((a, b) => a.viewColumn - b.viewColumn);
  const contentOf = ({ tabs }: vscode.TabGroup): string =>
    tabs.some(isLessonPage) ? 'page' : tabs.some(isClusterView) ? 'cluster' : tabs.some(isTerminal) ? 'terminal' : 'file';
  return groups.map(contentOf).join(' ');
}

/** The width of the only editor group. */
async function areaWidthPx(): Promise<number> {
  await vscode.commands.executeCommand('vscode.setEditorLayout', { orientation: 0, groups: [{}] });
  const { groups } = await vscode.commands.executeCommand<EditorLayout>('vscode.getEditorLayout');
  return groups[0]?.size ?? threeColumnsPx;
}

/** Closes the saved files of earlier lessons, those that a reset has removed, and Get Started, whose tab has no type. */
async function closeOtherTabs(storage: string, folder: string): Promise<void> {
  const isOther = ({ input, isDirty, label }: vscode.Tab): boolean => {
    if (input === undefined) return /^Welcome$|Learning Lab for Kubernetes/.test(label);
    const file =
      input instanceof vscode.TabInputText ? input.uri.fsPath : input instanceof vscode.TabInputTextDiff ? input.original.fsPath : '';
    return !isDirty && isInside(storage, file) && !(isInside(folder, file) && existsSync(file));
  };
  await vscode.window.tabGroups.close(
    vscode.window.tabGroups.all.flatMap(({ tabs }) => tabs.filter(isOther)),
    true,
  );
}
