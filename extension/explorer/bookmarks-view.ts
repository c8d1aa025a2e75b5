// The view that lists the bookmarks of the cluster below the explorer. It appears when the user adds one.
import { vscode } from '../vscode.ts';
import type { BookmarkRow } from '../../lab-cluster/host/protocol.ts';
import { clockText } from '../../webview/protocol.ts';
import type { LabClient } from '../lab/lab-client.ts';
import { bookmarksView } from '../window/registry.ts';
import { untilWindowCloses } from './tree-changes.ts';

export function createBookmarksView(lab: LabClient): vscode.Disposable {
  let rows: readonly BookmarkRow[] = [];
  let shown = '[]';
  let view: { readonly changes: vscode.EventEmitter<undefined>; readonly provider: vscode.Disposable } | undefined;
  const subscription = lab.onState((state) => {
    const next = state?.past?.bookmarks ?? [];
    const text = JSON.stringify(next);
    if (text === shown) return;
    if (hasOwn(next) !== hasOwn(rows))
      void vscode.commands.executeCommand('setContext', bookmarksView.when, hasOwn(next));
    [rows, shown] = [next, text];
    if (view === undefined) {
      const changes = new vscode.EventEmitter<undefined>();
      const tree = {
        onDidChangeTreeData: untilWindowCloses(() => lab, changes.event),
        getChildren: (row?: BookmarkRow) => (row ? [] : [...rows]),
        getTreeItem: itemOf,
      };
      view = { changes, provider: vscode.window.registerTreeDataProvider(bookmarksView.id, tree) };
    }
    view.changes.fire(undefined);
  });
  return new vscode.Disposable(() => [subscription, view?.changes, view?.provider].forEach((part) => part?.dispose()));
}

/** A reload or a rewind also leaves a bookmark. */
function hasOwn(rows: readonly BookmarkRow[]): boolean {
  return rows.some(({ isFork }) => !isFork);
}

export function bookmarkIcon({ isHere }: BookmarkRow): string {
  return isHere ? 'bookmark' : 'git-branch';
}

export function bookmarkFacts({ revision, timeUs, isHere }: BookmarkRow): string {
  return `revision ${revision}, ${clockText(timeUs)}${isHere ? '' : ', other timeline'}`;
}

function itemOf(row: BookmarkRow): vscode.TreeItem {
  return {
    id: String(row.id),
    label: row.name,
    description: bookmarkFacts(row),
    tooltip: `${row.name}: ${bookmarkFacts(row)}`,
    iconPath: new vscode.ThemeIcon(bookmarkIcon(row)),
    command: row.isHere
      ? { command: 'kubelab.lookAt', title: 'Look', arguments: [{ timeUs: row.timeUs }] }
      : { command: 'kubelab.showBookmarks', title: 'Open', arguments: [row] },
  };
}
