// Finds the files of the workspace that Git ignores, or that belong to another checkout.
import { host } from '#host';
import { isBelow } from '../../lab-cluster/clients/rendering/is-below.ts';
import { outsideGit } from '../../lab-cluster/manifests/project/files/outside-git.ts';
import { FetchedFiles, type FileContent, type WantedFile } from '../../lab-cluster/manifests/sources/fetched-files.ts';
import { foldersAbove } from '../../lab-cluster/manifests/validation/warnings/folders.ts';
import { vscode } from '../vscode.ts';

/** A file that the user has opened counts as named, so typing in it reads nothing. */
export async function ignoredAmong(uris: readonly vscode.Uri[]): Promise<ReadonlySet<vscode.Uri>> {
  const open = new Set(vscode.workspace.textDocuments.map(({ uri }) => uri.toString()));
  const ignored = new Set<vscode.Uri>();
  for (const { uri: folder } of vscode.workspace.workspaceFolders ?? []) {
    const own = uris.filter((uri) => !open.has(uri.toString()) && uri.toString().startsWith(`${folder.toString()}/`));
    const fetched = new FetchedFiles((wanted) => Promise.all(wanted.map((each) => contentOf(folder, each))));
    const search = (): readonly vscode.Uri[] => {
      // On a disk, the repository may begin above the workspace's folder.
      const outside = outsideGit(fetched.files(), {
        project: projectOf(folder),
        isSealed: isOnDisk(folder) ? undefined : true,
      });
      const isOutside = (path: string): boolean =>
        [path, ...foldersAbove(path)].some((each) => outside(each) !== undefined);
      return own.filter(({ path }) => isOutside(path));
    };
    await fetched.fetchFor(search);
    for (const uri of search()) ignored.add(uri);
  }
  return ignored;
}

function projectOf(folder: vscode.Uri): string {
  return folder.path.replace(/\/$/, '');
}

function isOnDisk(folder: vscode.Uri): boolean {
  return host.diskFolder(folder) !== undefined;
}

async function contentOf(folder: vscode.Uri, { type, path }: WantedFile): Promise<FileContent> {
  if (!isOnDisk(folder) && !isBelow(path, projectOf(folder))) return undefined;
  // On Windows, a linked worktree names its Git folder as `C:/…`.
  const uri = folder.with({ path: path.startsWith('/') ? path : `/${path}` });
  try {
    if (type === 'folder') return (await vscode.workspace.fs.readDirectory(uri)).map(([name]) => name);
    // Reading a pipe or a device may never end.
    const isFile = ((await vscode.workspace.fs.stat(uri)).type & vscode.FileType.File) !== 0;
    return isFile ? await vscode.workspace.fs.readFile(uri) : undefined;
  } catch {
    return undefined;
  }
}
