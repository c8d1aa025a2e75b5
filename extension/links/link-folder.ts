// The folder with the files of an opened link: chooses it, and clears it away when the visit ends.
import { host } from '#host';
import { isEqual } from '../../lab-cluster/clients/kubectl/values.ts';
import type { Link } from '../../lab-cluster/features/links/link-format.ts';
import type { App } from '../app.ts';
import { globalStorage, workspaceStorage } from '../host/places.ts';
import { LearnerFiles } from '../lessons/learner-files.ts';
import { documentsIn, saveFiles } from '../lessons/open-files.ts';
import { choose, showInformation } from '../notifications.ts';
import { freePath } from '../terminal/real-folder.ts';
import { vscode } from '../vscode.ts';
import type { LinkScreen } from './link-support.ts';

/** What happens to the folder. `move` takes it to the playground. */
export type FolderFate = 'delete' | 'move' | 'stay';

const KEEP = 'Keep in Playground';

/**
 * A new folder, or one that has exactly these files. It lies beside those of lessons, whose terminals reach no other
 * real folder.
 */
export async function freeFolder({ extension }: App, files: Link['files']): Promise<LearnerFiles> {
  // Another workspace may show the same link, and deletes its folder afterwards.
  const digest = host.sha256(JSON.stringify([workspaceStorage(extension), files]));
  for (let number = 1; ; number++) {
    const own = await LearnerFiles.open(globalStorage(extension), `links/${digest}/${number}/link`);
    if (!(await host.files.exists(own.folder)) || isEqual(await own.read().catch(() => undefined), files)) return own;
  }
}

/** Undefined if the user cancels. VS Code can open a changed folder again, but the page cannot, so it asks. */
export async function chooseFate(
  folder: string,
  { isPlayground, isEmbedded }: LinkScreen,
): Promise<FolderFate | undefined> {
  if (!documentsIn(folder).some(({ isDirty }) => isDirty) && !(await LearnerFiles.at(folder).hasOwnWork()))
    return 'delete';
  if (!isPlayground || isEmbedded) return 'stay';
  const detail =
    'You have changed them. You can move them to a new folder in the playground, where they count as your own files.';
  const choice = await choose({ message: 'Keep the files from the link?', detail }, KEEP, 'Delete Them');
  return choice === undefined ? undefined : choice === KEEP ? 'move' : 'delete';
}

export async function clearFolder(folder: string, fate: FolderFate): Promise<void> {
  if (fate === 'stay') return;
  await saveFiles(folder);
  const documents = documentsIn(folder).map(({ uri }) => String(uri));
  const isShown = ({ input }: vscode.Tab): boolean =>
    input instanceof vscode.TabInputText && documents.includes(String(input.uri));
  await vscode.window.tabGroups.close(
    vscode.window.tabGroups.all.flatMap(({ tabs }) => tabs.filter(isShown)),
    true,
  );
  if (fate === 'move') {
    const home = host.homeFolder();
    const name = await freePath(host.folder(host.pathOf(home)), 'link', '');
    await vscode.workspace.fs.rename(host.uriOf(folder), vscode.Uri.joinPath(home, name));
    void showInformation(`The files from the link are in the playground’s folder “${name}”.`);
  }
  await LearnerFiles.at(folder).remove();
}
