// Asks where the older version of an application is: in Git, in a folder or in files.
import { vscode } from '../vscode.ts';
import { host } from '#host';
import type { LabMethods } from '../../lab-cluster/host/protocol.ts';
import type { App } from '../app.ts';
import { shippedPath } from '../host/places.ts';
import { WorkerChannel } from '../lab/worker-channel.ts';
import { linkFolderOf } from '../lessons/folder-paths.ts';
import { keyOfUri } from './file-keys.ts';
import type { Choice } from './subject.ts';

type Item = vscode.QuickPickItem & (Required<Pick<Choice, 'revision'>> | { readonly canSelectFolders: boolean });

/** On Windows and Linux, one dialog cannot offer both files and folders. */
const DIALOGS: readonly Item[] = [
  { label: '$(folder) A folder…', description: 'with manifests, a chart or an overlay', canSelectFolders: true },
  { label: '$(files) Files…', description: 'manifests, or a packed chart', canSelectFolders: false },
];

export async function askForPrevious(
  app: App,
  near: vscode.Uri,
): Promise<Pick<Choice, 'previous' | 'revision'> | undefined> {
  const items = [...(mayRunGit(near) ? await revisionItems(app, near) : []), ...DIALOGS];
  const picked = await vscode.window.showQuickPick(items, { title: 'Where is the older version?' });
  if (picked === undefined) return undefined;
  if ('revision' in picked) return { previous: [], revision: picked.revision };
  const { canSelectFolders } = picked;
  const previous = await vscode.window.showOpenDialog({
    title: 'The older version',
    canSelectFolders,
    canSelectFiles: !canSelectFolders,
    canSelectMany: !canSelectFolders,
  });
  return previous && { previous };
}

/**
 * Git follows the settings of a repository. The user's trust covers neither a shared link nor a file outside the
 * workspace.
 */
function mayRunGit(uri: vscode.Uri): boolean {
  const isOwn = vscode.workspace.getWorkspaceFolder(uri) !== undefined && linkFolderOf(keyOfUri(uri)) === undefined;
  return vscode.workspace.isTrusted && isOwn && host.diskFolder(uri) !== undefined;
}

/** The reader waits for Git, so it runs in a worker. */
async function revisionItems({ extension }: App, near: vscode.Uri): Promise<readonly Item[]> {
  const worker = new WorkerChannel(shippedPath(extension, 'dist/host/node.cjs'), 'The Git reader');
  const found = await worker.call('usualRevisions', { near: keyOfUri(near) }).finally(() => void worker.dispose());
  const { lastCommit, mainBranch } = found as LabMethods['usualRevisions']['result'];
  const items: Item[] = [];
  if (lastCommit !== undefined)
    items.push({
      label: '$(git-commit) The last commit',
      description: `${lastCommit.commit.slice(0, 7)}, without your uncommitted changes`,
      revision: { name: lastCommit.name, title: 'the last commit' },
    });
  if (mainBranch !== undefined)
    items.push({
      label: '$(git-branch) The main branch',
      description: `${mainBranch.name.replaceAll('$(', '\\$(')} at ${mainBranch.commit.slice(0, 7)}${mainBranch.isMergeBase ? ', where your branch left it' : ''}`,
      revision: { name: mainBranch.name, title: mainBranch.name },
    });
  return items;
}
