// Reads VS Code's tabs for the plan and for the user's saved layout, and opens and closes tabs for the plan's steps.
import { host } from '#host';
import { globalStorage, hasPath } from '../host/places.ts';
import { isInside, projectFolders } from '../lessons/folder-paths.ts';
import { terminalProfile } from '../window/registry.ts';
import { vscode } from '../vscode.ts';
import { fromLeftToRight } from './editor-groups.ts';
import { type Groups, isSurplus, type OpenTab, type WantedTab } from './plan.ts';
import { fileOf, isClusterView, isGuidingPage, isHome, isTerminal } from './tab-kinds.ts';
import type { UserGroup, UserLayout } from './user-layout.ts';

export type IsLeftover = (tab: vscode.Tab) => boolean;

/** What decides whether a tab of the course or the tour is still needed. */
interface Needs {
  readonly saved: UserLayout | undefined;
  /** The folder of the lesson that is being shown. */
  readonly folder?: vscode.Uri;
  /** The file that is being shown. */
  readonly file?: string | undefined;
}

const TAB_TIMEOUT_MS = 5000;

export function readTabs(isLeftover: IsLeftover = () => false): Groups<OpenTab> {
  return fromLeftToRight().map(({ tabs }) => tabs.map((tab) => (isLeftover(tab) ? 'leftover' : kindOf(tab))));
}

export function readUserGroups(): readonly UserGroup[] {
  return fromLeftToRight().map(({ tabs, activeTab }) => {
    const front = activeTab && kindOf(activeTab);
    return {
      files: tabs.flatMap((tab) => fileOf(tab) ?? []),
      hasClusterView: tabs.some(isClusterView),
      hasOtherTabs: tabs.some((tab) => kindOf(tab) === 'other' && !isHome(tab) && !isWelcomePage(tab)),
      front: front === 'cluster' || typeof front === 'object' ? front : undefined,
    };
  });
}

/**
 * Home, and the files of lessons and of the tour that aren't needed any more. Unsaved files and those that the user had
 * open stay.
 */
export function leftovers(extension: vscode.ExtensionContext, { saved, folder, file }: Needs): IsLeftover {
  // If the learner has opened their project as the workspace, its tabs are their own.
  const projects = projectFolders(extension).filter(
    (each) => vscode.workspace.getWorkspaceFolder(host.uriOf(each)) === undefined,
  );
  const needed = new Set([file, ...(saved?.groups.flatMap(({ files }) => files) ?? [])]);
  const isIn = (path: string, uri: vscode.Uri): boolean => hasPath(uri) && isInside(path, host.pathOf(uri));
  return (tab) => {
    if (isHome(tab) || (folder !== undefined && isWelcomePage(tab))) return true;
    const uri = shownUri(tab);
    if (
      uri === undefined ||
      tab.isDirty ||
      needed.has(String(uri)) ||
      (folder !== undefined && isIn(host.pathOf(folder), uri))
    )
      return false;
    return String(uri) === saved?.tourSample || [globalStorage(extension), ...projects].some((path) => isIn(path, uri));
  };
}

/** An editor that loses the focus at once never asks for its CodeLenses, so the file must not get it. */
export async function showFile(file: string, viewColumn: number): Promise<boolean> {
  const shown = vscode.window.showTextDocument(vscode.Uri.parse(file), {
    viewColumn,
    preview: false,
    preserveFocus: true,
  });
  // The file may have been deleted meanwhile. Its old tab then stays.
  return shown.then(Boolean, () => false);
}

/** The group stays if one of its files can't be opened in the first column. */
export async function removeGroup(column: number, files: readonly string[]): Promise<void> {
  for (const file of files) if (!(await showFile(file, vscode.ViewColumn.One))) return;
  const group = fromLeftToRight()[column - 1];
  if (group !== undefined) await vscode.window.tabGroups.close(group, true);
}

/** VS Code doesn't ask to save a file that is also open in another group. */
export async function closeSurplusTabs(wanted: Groups<WantedTab>, isLeftover: IsLeftover): Promise<void> {
  const open = readTabs(isLeftover);
  const surplus = fromLeftToRight().flatMap(({ tabs }, index) =>
    tabs.filter((_, at) => isSurplus(open[index]?.[at] ?? 'other', index + 1, open, wanted)),
  );
  if (surplus.length > 0) await vscode.window.tabGroups.close(surplus, true);
}

export function untilTerminalTab(): Promise<void> {
  return untilTabs((opened) => opened.some(isTerminal));
}

/** VS Code doesn't say when it has opened or moved a page or a terminal. This gives up after some seconds. */
export function untilTabs(isReached: (opened: readonly vscode.Tab[]) => boolean): Promise<void> {
  if (isReached([])) return Promise.resolve();
  return new Promise((resolve) => {
    const end = (): void => {
      subscription.dispose();
      clearTimeout(timer);
      resolve();
    };
    const subscription = vscode.window.tabGroups.onDidChangeTabs(({ opened }) => isReached(opened) && end());
    const timer = setTimeout(end, TAB_TIMEOUT_MS);
  });
}

function kindOf(tab: vscode.Tab): OpenTab {
  const file = fileOf(tab);
  if (file !== undefined) return { file };
  if (isGuidingPage(tab)) return 'page';
  if (isClusterView(tab)) return 'cluster';
  return isTerminal(tab) && tab.label === terminalProfile.title ? 'terminal' : 'other';
}

function shownUri({ input }: vscode.Tab): vscode.Uri | undefined {
  if (input instanceof vscode.TabInputTextDiff) return input.original;
  return input instanceof vscode.TabInputText ? input.uri : undefined;
}

/** The tab of VS Code's walkthroughs has no type. */
function isWelcomePage({ input, label }: vscode.Tab): boolean {
  return input === undefined && /^Welcome$|Learning Lab for Kubernetes/.test(label);
}
