// Notes the user's editor groups before a lesson joins them, and brings them back afterwards.
import { vscode } from '../vscode.ts';
import { isClusterView, isLessonPage } from '../layout/editor-columns.ts';
import { type EditorLayout, readLayout } from '../layout/editor-groups.ts';

export interface UserLayout {
  readonly layout: EditorLayout;
  /** In the order of their columns. */
  readonly groups: readonly UserGroup[];
}

interface UserGroup {
  /** Their URIs. The active one is the last. */
  readonly files: readonly string[];
  readonly hasClusterView: boolean;
  /** VS Code cannot move such tabs, so they stay in the first column. */
  readonly hasOtherTabs: boolean;
}

type Parts = EditorLayout['groups'];

export async function readUserLayout(): Promise<UserLayout> {
  const layout = await readLayout();
  const groups = [...vscode.window.tabGroups.all].sort((a, b) => a.viewColumn - b.viewColumn);
  return {
    layout,
    groups: groups.map(({ tabs, activeTab }) => ({
      files: [...tabs.filter((tab) => tab !== activeTab), ...tabs.filter((tab) => tab === activeTab)].flatMap((tab) => fileOf(tab) ?? []),
      hasClusterView: tabs.some(isClusterView),
      hasOtherTabs: tabs.some((tab) => fileOf(tab) === undefined && !isClusterView(tab) && !isLessonPage(tab)),
    })),
  };
}

/** The earlier layout, unless the user has opened, closed or moved a file or the cluster view since then. */
export function earlierIfSameTabs(earlier: UserLayout | undefined, present: UserLayout): UserLayout {
  const tabsOf = ({ groups }: UserLayout): string =>
    JSON.stringify(
      groups.flatMap(({ files, hasClusterView }) => (files.length > 0 || hasClusterView ? [files.toSorted(), hasClusterView] : [])),
    );
  return earlier !== undefined && tabsOf(earlier) === tabsOf(present) ? earlier : present;
}

/** All tabs must be in one group. Files that the user has closed meanwhile stay closed, and a group without tabs is left out. */
export async function restoreUserLayout({ layout, groups }: UserLayout, showClusterView: (column: number) => void): Promise<void> {
  const open = groups.map((group) => ({ ...group, files: group.files.filter((uri) => tabOf(uri) !== undefined) }));
  const isKept = open.map(
    ({ files, hasClusterView, hasOtherTabs }, index) => files.length > 0 || hasClusterView || (hasOtherTabs && index === 0),
  );
  if (!isKept.includes(true)) return;
  await vscode.commands.executeCommand('vscode.setEditorLayout', keptLayout(layout, isKept));
  const kept = open.filter((_, index) => isKept[index]);
  for (const [index, { files, hasClusterView }] of kept.entries()) {
    if (hasClusterView) showClusterView(index + 1);
    for (const uri of index === 0 ? files.slice(-1) : files)
      await vscode.window.showTextDocument(vscode.Uri.parse(uri), { viewColumn: index + 1, preview: false, preserveFocus: true });
  }
  const staying = new Set(kept[0]?.files);
  const moved = kept.flatMap(({ files }) => files.flatMap((uri) => (staying.has(uri) ? [] : (tabOf(uri) ?? []))));
  // Each of these files is open in its own group now, so VS Code does not ask to save it.
  await vscode.window.tabGroups.close([...new Set(moved)], true);
}

/** `isKept` has an entry for each editor group, in the order of their columns. */
export function keptLayout({ orientation, groups }: EditorLayout, isKept: readonly boolean[]): EditorLayout {
  let column = 0;
  const keptOf = (parts: Parts): Parts => {
    // The column of the lesson page has taken its width from the next one.
    let freePx = 0;
    return parts.flatMap(({ size: ownPx, groups: inner }) => {
      const left = inner === undefined ? undefined : keptOf(inner as Parts);
      const isLeft = left === undefined ? isKept[column++] === true : left.length > 0;
      const size = ownPx + freePx;
      freePx = isLeft ? 0 : size;
      if (!isLeft) return [];
      return left === undefined || (left.length === 1 && left[0]?.groups === undefined) ? [{ size }] : [{ size, groups: left }];
    });
  };
  return { orientation, groups: keptOf(groups) };
}

function fileOf({ input }: vscode.Tab): string | undefined {
  return input instanceof vscode.TabInputText ? String(input.uri) : undefined;
}

/** The tab of a file in the first column. */
function tabOf(uri: string): vscode.Tab | undefined {
  const first = vscode.window.tabGroups.all.find(({ viewColumn }) => viewColumn === vscode.ViewColumn.One);
  return first?.tabs.find((tab) => fileOf(tab) === uri);
}
