// Sets, lists, renames and removes bookmarks, and continues from them.
import { vscode } from '../vscode.ts';
import type { BookmarkRow } from '../../lab-cluster/host/protocol.ts';
import { isMap } from '../../lab-cluster/clients/kubectl/values.ts';
import type { App } from '../app.ts';
import { showInformation } from '../notifications.ts';
import { bookmarkFacts, bookmarkIcon } from '../explorer/bookmarks-view.ts';
import { announceFork, withReplay } from './travel.ts';

const maxName = 80;

/** The bookmark marks the instant of the command, not that of the answer to the question. */
export async function addBookmark(app: App, argument?: unknown): Promise<void> {
  const bookmark = await app.lab.call('addBookmark', typeof argument === 'string' ? { name: argument } : {});
  if (typeof argument === 'string') return;
  const name = await askName('Add a bookmark', bookmark.name);
  await app.lab.call('changeBookmark', { id: bookmark.id, ...(name !== undefined && { name }) });
  if (name !== undefined)
    vscode.window.setStatusBarMessage(`$(bookmark) Bookmark at revision ${bookmark.revision}`, 5000);
}

export async function showBookmarks(app: App, argument?: unknown): Promise<void> {
  const bookmark = await bookmarkOf(app, argument, 'Bookmarks');
  if (bookmark === undefined) return;
  const look = {
    label: '$(eye) Look',
    description: 'Nothing changes',
    act: async () => app.clusterView.showPast(bookmark.timeUs),
  };
  const how = bookmark.isExact ? '' : 'Every process restarts. ';
  const items = [
    {
      label: '$(git-branch) Continue from Here',
      description: `${how}The present is bookmarked`,
      act: () => useBookmark(app, bookmark),
    },
    ...(bookmark.isHere ? [look] : []),
    { label: '$(edit) Rename', act: () => changeBookmark(app, 'rename', bookmark) },
    { label: '$(trash) Remove', act: () => changeBookmark(app, 'remove', bookmark) },
  ];
  await (
    await vscode.window.showQuickPick(items, { title: bookmark.name, placeHolder: bookmarkFacts(bookmark) })
  )?.act();
}

export async function useBookmark(app: App, argument?: unknown): Promise<void> {
  const bookmark = await bookmarkOf(app, argument, 'Continue from a bookmark');
  const result =
    bookmark && (await withReplay(app, 'Going to the bookmark', app.lab.call('goToBookmark', { id: bookmark.id })));
  if (bookmark === undefined || result === undefined) return;
  const note = result.note === undefined ? '' : ` ${result.note}`;
  announceFork(
    app,
    `The cluster continues from “${bookmark.name}”.${note}`,
    result.left?.id === bookmark.id ? undefined : result.left,
  );
}

export async function changeBookmark(app: App, change: 'rename' | 'remove', argument?: unknown): Promise<void> {
  const bookmark = await bookmarkOf(app, argument, `Which bookmark do you want to ${change}?`);
  if (bookmark === undefined) return;
  const name = change === 'rename' ? await askName('Rename the bookmark', bookmark.name) : undefined;
  if (change === 'remove' || name !== undefined)
    await app.lab.call('changeBookmark', { id: bookmark.id, ...(name !== undefined && { name }) });
}

/** The argument is a row of the view, or a name. */
async function bookmarkOf({ lab }: App, argument: unknown, title: string): Promise<BookmarkRow | undefined> {
  const all = lab.state?.past?.bookmarks ?? [];
  if (isMap(argument) || typeof argument === 'string') {
    const found = all.find(({ id, name }) => (isMap(argument) ? id === argument['id'] : name === argument));
    if (found === undefined) throw new Error('This cluster has no such bookmark.');
    return found;
  }
  if (all.length === 0) {
    void showInformation('There are no bookmarks yet. “Kubelab: Add Bookmark” sets one, and so does each fork.');
    return undefined;
  }
  const items = all
    .toReversed()
    .map((row) => ({ label: `$(${bookmarkIcon(row)}) ${row.name}`, description: bookmarkFacts(row), row }));
  return (await vscode.window.showQuickPick(items, { title, placeHolder: 'Which bookmark?', matchOnDescription: true }))
    ?.row;
}

function askName(title: string, value: string): Thenable<string | undefined> {
  return vscode.window.showInputBox({
    title,
    value,
    prompt: 'Bookmark name',
    validateInput: (name) =>
      name.trim() === '' || name.length > maxName ? `A name must have 1 to ${maxName} characters.` : undefined,
  });
}
